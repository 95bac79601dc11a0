package nodetest

import (
	"os"
	"time"

	"serasi/node/tests/nodetest/virtual"
)

// An Image is all that lay on the disk of a balai at one moment, as the snapshot of a
// virtual machine holds it.
type Image struct {
	dir    string
	key    string // that opens it
	papers int    // how much had been acknowledged by then
}

// Image copies the disk of a balai that has stopped.
func (b *Balai) Image() Image {
	b.c.T.Helper()
	tree, err := look(b.Dir)
	for tree == nil && err == nil {
		realPause()
		tree, err = look(b.Dir)
	}
	dir := ""
	if err == nil {
		dir, err = os.MkdirTemp(b.c.dir, b.Code+"-left-")
	}
	if err == nil {
		err = mirror(b.Dir, dir, tree, map[string]glance{})
	}
	if err != nil {
		b.c.T.Fatal(err)
	}
	return Image{dir, b.config.Key, b.c.acknowledged()}
}

// ImageUnknownToLedger stops a member without a vote, copies its disk, and starts it. No voter can tell it of a
// revert to this image unless it is restarted before that, because it says only at a start how far its ledger is.
// If an event falls into this start, such as the daily hash of the audit trail, it takes the image again.
func (b *Balai) ImageUnknownToLedger() (image Image) {
	b.c.T.Helper()
	b.c.WaitFor("a start of "+b.Code+" without a new event", func() bool {
		before := b.c.waitIdleLedger()
		b.Stop()
		image = b.Image()
		b.Start()
		virtual.Sleep(time.Second) // it greets the voters
		return b.c.waitIdleLedger().Index == before.Index
	})
	return image
}

// PutBack gives a balai that has stopped the disk that it had then. What it wrote
// since is gone, and Check no longer asks for it. If the node notices and suspends access,
// the head and the data protection officer pass the review as soon as a token is refused.
//
// Until it rejoins or is restored, the node is opened again as soon as it asks for that, and a
// call of As that got no answer for that reason is repeated.
func (b *Balai) PutBack(i Image) {
	b.c.T.Helper()
	b.PutBackUnreviewed(i)
	b.reviewsRevert.Store(true)
}

// PutBackUnreviewed is PutBack that leaves the review to the test.
func (b *Balai) PutBackUnreviewed(i Image) {
	b.c.T.Helper()
	b.reviewsRevert.Store(false)
	b.isReverted = true
	old := b.Dir
	b.Dir, b.config.Dir, b.config.Key = i.dir, i.dir, i.key
	if err := os.RemoveAll(old); err != nil {
		b.c.T.Fatal(err)
	}
	b.c.forget(b.Code, i.papers)
}

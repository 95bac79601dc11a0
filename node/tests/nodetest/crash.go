package nodetest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"serasi/node/server"
	"serasi/node/server/member"
)

// A Trap kills a node at a named point, as kill -9 does: its writes stay, and it sends nothing
// more. A trap for several balai counts their passes together.
type Trap struct {
	Point string
	who   []*Balai
	when  func(*Balai) bool
	at    []int

	mu    sync.Mutex // guards hits and kills
	hits  int
	kills int
}

// CrashAt sets a trap that kills at the passes with these numbers, the first
// being 1. Passes count only where when says so; nil is always.
func (c *Cluster) CrashAt(point string, at []int, when func(*Balai) bool, who ...*Balai) *Trap {
	t := &Trap{Point: point, at: at, when: when, who: who}
	c.trapMu.Lock()
	defer c.trapMu.Unlock()
	c.traps = append(c.traps, t)
	return t
}

// Disarm turns a trap off.
func (t *Trap) Disarm() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.at = nil
}

// Sprung reports whether the trap has killed as often as it was set to.
func (t *Trap) Sprung() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.kills == len(t.at)
}

func (t *Trap) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return fmt.Sprintf("%s at %s: passed %d times, killed %d of %d", t.Point, t.who[0].Code, t.hits, t.kills, len(t.at))
}

// pass counts one pass and reports whether it is the last.
func (t *Trap) pass(point string, b *Balai) bool {
	if t.Point != point || !slices.Contains(t.who, b) || t.when != nil && !t.when(b) {
		return false
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.hits++
	if !slices.Contains(t.at, t.hits) {
		return false
	}
	t.kills++
	return true
}

// At calls f whenever the balai passes a point; nil ends that. The node waits for f, so a test
// can imitate a disk that hangs or is slow.
func (b *Balai) At(point string, f func()) {
	b.c.trapMu.Lock()
	defer b.c.trapMu.Unlock()
	if b.moments == nil {
		b.moments = map[string]func(){}
	}
	b.moments[point] = f
}

// Passed returns how often each point was passed at all.
func (c *Cluster) Passed() map[string]int {
	c.trapMu.Lock()
	defer c.trapMu.Unlock()
	return maps.Clone(c.passed)
}

// A life is one run of a node, from its start until it stops or is killed.
type life struct {
	b      *Balai
	ctx    context.Context // ends when the node is killed or stopped
	die    context.CancelFunc
	frozen chan struct{} // closed when what it left behind has been copied
	left   string        // the copy
	err    error         // of the copy

	process *process
}

func (b *Balai) newLife() *life {
	l := &life{b: b, frozen: make(chan struct{})}
	l.ctx, l.die = context.WithCancel(context.Background())
	return l
}

func (l *life) dead() bool { return l.ctx.Err() != nil }

// Alive reports whether the node runs, and was not killed.
func (b *Balai) Alive() bool { return b.node != nil && !b.life.Load().dead() }

// pass is called by the node at each of its points, on any goroutine.
func (l *life) pass(point string) {
	c := l.b.c
	c.trapMu.Lock()
	if l.dead() {
		c.trapMu.Unlock()
		return
	}
	c.passed[point]++
	killed := false
	for _, t := range c.traps {
		killed = t.pass(point, l.b) || killed
	}
	moment := l.b.moments[point]
	c.trapMu.Unlock()
	if moment != nil {
		moment()
	}
	if !killed || !l.kill() {
		return
	}
	c.dying.Go(l.freeze)
	<-l.frozen
}

// kill cuts the node off, and reports whether it was alive. A node writes before it answers,
// so a copy made from now on holds all that it acknowledged.
func (l *life) kill() bool {
	l.b.c.trapMu.Lock()
	alive := !l.dead()
	l.die()
	l.b.c.trapMu.Unlock()
	if alive {
		l.b.ghost.Store(true)
		l.b.c.Cut(l.b.Code)
	}
	return alive
}

// freeze copies the data folder of a node that may still be writing: it copies
// until nothing was written meanwhile, so that what it keeps did lie on the disk
// at one moment.
func (l *life) freeze() {
	defer close(l.frozen)
	if l.left, l.err = os.MkdirTemp(l.b.c.dir, l.b.Code+"-left-"); l.err != nil {
		return
	}
	copied := map[string]glance{}
	for deadline := realNow().Add(5 * time.Minute); ; realPause() {
		var whole bool
		if whole, l.err = l.copyChanges(copied); whole || l.err != nil {
			return
		}
		if realNow().After(deadline) {
			l.err = errors.New("the dying node never stops writing")
			return
		}
	}
}

// copyChanges brings the copy up to date, and reports whether nobody wrote meanwhile. It copies only what
// changed since the last try: the many files of a backup peer take longer than the pause between two writes.
func (l *life) copyChanges(copied map[string]glance) (whole bool, err error) {
	before, err := look(l.b.Dir)
	if err != nil || before == nil {
		return false, err
	}
	if err := mirror(l.b.Dir, l.left, before, copied); errors.Is(err, fs.ErrNotExist) { // gone meanwhile
		return false, nil
	} else if err != nil {
		return false, err
	}
	after, err := look(l.b.Dir)
	return err == nil && maps.Equal(before, after), err
}

// glance is the metadata by which look notices that a file changed.
type glance struct {
	folder  bool
	size    int64
	changed time.Time
}

// grain is the precision of the file system's modification times.
const grain = 20 * time.Millisecond

// look returns what is in a folder, or nothing if it changed so lately that the
// next change could not be told from the last.
func look(dir string) (map[string]glance, error) {
	now, tree := realNow(), map[string]glance{}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		name, err := filepath.Rel(dir, path)
		tree[name] = glance{d.IsDir(), info.Size(), info.ModTime()}
		return err
	})
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, g := range tree {
		if now.Sub(g.changed) < grain {
			return nil, err
		}
	}
	return tree, err
}

// mirror makes the folder to like the tree of from. copied says what it holds, and is kept up to date.
func mirror(from, to string, tree, copied map[string]glance) error {
	for name, had := range copied {
		if now, stays := tree[name]; stays && (now == had || now.folder && had.folder) {
			continue
		}
		if err := os.RemoveAll(filepath.Join(to, name)); err != nil {
			return err
		}
		delete(copied, name)
	}
	for _, name := range slices.Sorted(maps.Keys(tree)) { // a folder before what is in it
		var err error
		if _, has := copied[name]; tree[name].folder {
			err = os.MkdirAll(filepath.Join(to, name), 0o700)
		} else if !has {
			err = copyFile(filepath.Join(from, name), filepath.Join(to, name))
		}
		if err != nil {
			return err
		}
		copied[name] = tree[name]
	}
	return nil
}

// copyFile keeps a link as a link, because tests play an unreadable file with one.
func copyFile(from, to string) error {
	if target, err := os.Readlink(from); err == nil {
		return os.Symlink(target, to)
	}
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	out, err := os.OpenFile(to, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err == nil {
		err = copySparse(out, in)
		err = errors.Join(err, out.Close())
	}
	return errors.Join(err, in.Close())
}

// copySparse leaves holes for empty blocks, which are most of a ledger's file.
func copySparse(out, in *os.File) error {
	block := make([]byte, len(emptyBlock))
	for at := int64(0); ; {
		n, err := in.Read(block)
		if errors.Is(err, io.EOF) {
			return out.Truncate(at)
		}
		if err != nil {
			return err
		}
		if !bytes.Equal(block[:n], emptyBlock[:n]) {
			if _, err := out.WriteAt(block[:n], at); err != nil {
				return err
			}
		}
		at += int64(n)
	}
}

var emptyBlock [32 << 10]byte

// Revive brings back every node that a trap killed, from what lay on its disk
// then, and every node that asked to be opened again. It returns how many.
func (c *Cluster) Revive() (n int) {
	c.T.Helper()
	for _, b := range c.Balai {
		if b.node == nil {
			continue
		}
		if b.life.Load().dead() {
			b.bury()
		} else if !b.endedAlone() {
			continue
		}
		b.Start()
		n++
	}
	return n
}

// bury stops a killed node, and replaces its folder with the copy made when it was killed.
func (b *Balai) bury() {
	b.c.T.Helper()
	l := b.life.Load()
	<-l.frozen
	b.Stop()
	if l.err != nil {
		b.c.T.Fatalf("what %s left behind: %v", b.Code, l.err)
	}
	old := b.Dir
	b.Dir, b.config.Dir = l.left, l.left
	if err := os.RemoveAll(old); err != nil {
		b.c.T.Fatal(err)
	}
	b.ghost.Store(false)
	b.c.Heal(b.Code)
}

// Gone closes a node that asks to be opened again, and reports whether there was
// one.
func (b *Balai) Gone() bool {
	b.c.T.Helper()
	return b.node != nil && b.endedAlone()
}

// endedAlone closes a node that stopped by itself, and reports whether it did.
// One that must rejoin the ledger is made ready for that.
func (b *Balai) endedAlone() bool {
	b.c.T.Helper()
	var err error
	select {
	case err = <-b.ended:
		b.ended <- err
	default:
		return false
	}
	b.Stop()
	switch {
	case errors.Is(err, server.ErrRejoin):
		b.RejoinUnattended()
	case !errors.Is(err, member.ErrAgain):
		b.c.T.Fatalf("%s ended: %v", b.Code, err)
	}
	return true
}

package restorereview

import (
	"context"
	"encoding/json"
	"errors"
	"io"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/table"
)

// Blobs stores the contents of documents, each under the key of an owner. It is implemented by node/platform/store.
type Blobs interface {
	PutBlob(ctx context.Context, owner string, r io.Reader) (name string, size int64, sha256hex string, err error)
	OpenBlob(owner, name string) (io.ReadCloser, error)
	DropBlob(name string) error
}

// KeepForTakeOver adds to the lists the rows that only add, and copies their documents into the restored store.
// Without it, the work is only listed.
//
// A restore calls it while the former folder is open, before Store. The started node could not read that folder
// itself, because the folder may open only with the recovery key.
func (f *Found) KeepForTakeOver(ctx context.Context, former, restored Blobs, newID func() string) {
	for i, candidate := range f.candidates {
		work := &f.Work[i]
		work.Saved = candidate.rows
		owner := string(work.Case)
		if work.Handoff != "" { // the case has no key here yet
			work.SavedUnder = newID()
			owner = work.SavedUnder
		}
		work.Saved = copyDocuments(ctx, *work, blobsOf{former, string(candidate.formerID)}, blobsOf{restored, owner})
	}
}

// Counts returns how many entries are kept for the take-over, and how many lists have other entries too.
func (f Found) Counts() (kept, lists int) {
	for _, work := range f.Work {
		kept += len(work.Saved)
		if len(work.Entries) > len(work.Saved) {
			lists++
		}
	}
	return kept, lists
}

// A candidate has the rows of one case that KeepForTakeOver would keep.
type candidate struct {
	formerID domain.CaseID
	rows     []restorestate.SavedRow
}

// blobsOf are the blobs of one owner.
type blobsOf struct {
	Blobs
	owner string
}

// copyDocuments returns the saved rows of work, whose documents now name their copies. It leaves out a document that
// cannot be copied whole, which then stays listed.
func copyDocuments(ctx context.Context, work restorestate.SetAsideWork, from, to blobsOf) (rows []restorestate.SavedRow) {
	for _, saved := range work.Saved {
		var err error
		if work.Entries[saved.Entry].Kind == string(table.Documents) {
			saved.Row, err = copyDocument(ctx, saved.Row, from, to)
		}
		if err == nil {
			rows = append(rows, saved)
		}
	}
	return rows
}

func copyDocument(ctx context.Context, row json.RawMessage, from, to blobsOf) (json.RawMessage, error) {
	var d domain.Document
	if err := json.Unmarshal(row, &d); err != nil {
		return nil, err
	}
	content, err := from.OpenBlob(from.owner, d.Blob)
	if err != nil {
		return nil, err
	}
	defer content.Close() //nolint:errcheck // it was only read
	name, _, digest, err := to.PutBlob(ctx, to.owner, content)
	if err != nil {
		return nil, err
	}
	if digest != d.Digest {
		return nil, errors.Join(errors.New("a document has another content than its row says"), to.DropBlob(name))
	}
	d.Blob = name
	return json.Marshal(d)
}

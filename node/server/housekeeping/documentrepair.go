package housekeeping

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"slices"
	"time"

	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/domain"
)

// A DocumentSource gives take each of its copies of a document, until one is good. The error is fs.ErrNotExist
// if it has no good one, and another if it cannot tell now.
type DocumentSource interface {
	FindDocument(ctx context.Context, name string, take func(io.Reader) (good bool, err error)) error
}

// peerPatience is how long a document waits for a backup peer that is off, before staff are asked for it.
// The node goes on asking the peer once a day.
const peerPatience = 24 * time.Hour

// A documentRepair replaces damaged and missing documents with good copies. One goroutine uses it.
type documentRepair struct {
	*Housekeeper
	waiting map[string]time.Time // since when, for a source that cannot tell now
}

// isThereOrAwaited keeps a document from being marked as lost while a backup peer may still have it.
func (r *documentRepair) isThereOrAwaited(name string) bool {
	return !r.waiting[name].IsZero() || r.Folder.DB.HasBlob(name)
}

func (r *documentRepair) run(ctx context.Context) error {
	documents := r.Folder.DB.Documents()
	lacking, unread := lostdocs.Absent(ctx, r.Folder.DB, r.Folder.DB.HasBlob)
	// A document that has not come from its sender yet has no blob to repair.
	lacking = slices.DeleteFunc(lacking, func(d lostdocs.AbsentDocument) bool { return d.Blob == "" })
	listed := map[string]bool{}
	for _, d := range lacking {
		listed[d.Blob] = true
	}
	for _, name := range documents.Suspects() {
		if !listed[name] && documents.Verify(name) != nil {
			lacking, listed[name] = append(lacking, lostdocs.AbsentDocument{Blob: name}), true
		}
	}
	scans, attachments, unlisted := r.lostPartnerFiles()
	for _, file := range slices.Concat(scans, attachments) {
		if !listed[file.Blob] { // its page already shows it as lost, so nothing waits for a backup peer that is off
			lacking = append(lacking, lostdocs.AbsentDocument{Case: domain.CaseID(file.Owner), Blob: file.Blob, Known: true})
		}
	}
	before, errs := r.waiting, []error{unread, unlisted}
	r.waiting = map[string]time.Time{}
	sources := r.Copies
	for _, d := range lacking {
		found, answering := r.fetch(ctx, d, sources)
		sources = answering
		if found {
			continue
		}
		since := before[d.Blob]
		if since.IsZero() {
			since = r.Folder.Clock()
		}
		if len(sources) < len(r.Copies) && !d.Known && domain.Elapsed(r.Folder.Clock(), since) < peerPatience {
			r.waiting[d.Blob] = since
			documents.Suspect(d.Blob)
			continue
		}
		errs = append(errs, documents.GiveUp(d.Blob))
	}
	if len(lacking) > 0 {
		r.Folder.News.Ring()
	}
	return errors.Join(errs...)
}

// fetch also returns the sources that have answered. One that has not would let each further document wait too.
func (r *documentRepair) fetch(
	ctx context.Context, d lostdocs.AbsentDocument, sources []DocumentSource,
) (found bool, answering []DocumentSource) {
	take := func(sealed io.Reader) (bool, error) {
		return r.Folder.DB.Documents().Replace(ctx, d.Blob, string(d.Case), sealed)
	}
	for _, source := range sources {
		var err error
		if !found {
			err = source.FindDocument(ctx, d.Blob, take)
			found = err == nil
		}
		if err == nil || errors.Is(err, fs.ErrNotExist) {
			answering = append(answering, source)
		} else if ctx.Err() == nil {
			r.Folder.Log.Warn("a copy of a damaged document cannot be fetched now", "err", err)
		}
	}
	return found, answering
}

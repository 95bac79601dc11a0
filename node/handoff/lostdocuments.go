package handoff

import (
	"context"
	"io"
	"slices"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// RequestLostDocuments asks every balai that had one of these cases for its copy, and takes from it the
// documents that are lost here. Earlier releases answer too, because it is the request for a lost file.
func (svc *Service) RequestLostDocuments(tx casework.Tx, cases []casework.Case) error {
	pending, err := stored.Rows[partRequest](tx, table.FilesAsked, casework.NodeOwner)
	if err != nil {
		return err
	}
	var wanted []record
	for _, c := range cases {
		// A request for the whole file brings the documents too, and must not be replaced.
		if !slices.ContainsFunc(pending, func(a partRequest) bool { return a.Handle == c.Handle && a.For != "" }) {
			var rec record
			rec.Handle = c.Handle
			wanted = append(wanted, rec)
		}
	}
	_, err = svc.requestCopies(tx, wanted...)
	return err
}

// takeLostDocuments takes nothing else from the copy: the rest of the file is newer here.
func (svc *Service) takeLostDocuments(ctx context.Context, a partRequest, plain io.Reader) error {
	owner, err := svc.caseNow(a.Handle)
	if err != nil || owner == "" {
		return err
	}
	var here []casework.Document
	err = svc.cfg.Store.View(func(tx casework.Tx) (err error) {
		here, err = stored.Rows[casework.Document](tx, table.Documents, owner)
		return err
	})
	if err != nil {
		return err
	}
	lost := map[casework.DocumentID]bool{}
	for _, d := range here {
		lost[d.ID] = !d.Lost.IsZero()
	}
	var b caseload.Bundle
	found, blobs := caseload.Addenda{Handoff: a.Handoff}, map[casework.DocumentID]string{}
	store := svc.blobStorer(ctx, owner, blobs)
	err = readPacket(plain, packetLine, &b, checkedDocuments(&b, a.From, a.Handle), func(d casework.Document, content io.Reader) error {
		if !lost[d.ID] {
			_, err := io.Copy(io.Discard, content)
			return err
		}
		return store(d, content)
	})
	if err == nil {
		found.Documents = slices.DeleteFunc(b.Documents, func(d casework.Document) bool { return !lost[d.ID] })
		err = svc.cfg.Store.Update(ctx, func(tx casework.Tx) error { return svc.attach(tx, owner, a.From, found, blobs) })
	}
	if err != nil {
		svc.dropBlobs(blobs)
	}
	return err
}

package shift

import (
	"cmp"
	"context"
	"errors"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// A portrait is the small copy of the photo by which staff recognise a resident. Somebody who reads the file chooses it,
// because other photos show injuries, homes or relatives. It is stored, because scaling forty photos takes too long.
type portrait struct {
	JPEG []byte `json:"jpeg"`
}

var portraitsTable = stored.Table[portrait]{Name: table.Portraits}

// A PortraitChoice names one of the documents of a case.
type PortraitChoice struct {
	Document domain.DocumentID `json:"document,omitempty" doc:"A JPEG or PNG of the kind photo; left out: no portrait"`
}

// CanBePortrait reports whether SetPortrait takes documents like d.
func CanBePortrait(d domain.Document) bool { return d.Kind == "photo" && caseload.HasThumbnail(d) }

// portraitDocument returns "" without a portrait, or if its document has left the file.
func portraitDocument(tx domain.Tx, id domain.CaseID) (string, error) {
	document, err := tx.Last(table.Portraits, string(id))
	if document == "" {
		return "", err
	}
	if found, err := stored.Has(tx, table.Documents, id, document); !found {
		return "", err
	}
	return document, nil
}

func dropPortrait(tx domain.Tx, id domain.CaseID) error {
	document, err := tx.Last(table.Portraits, string(id))
	if document == "" {
		return err
	}
	return tx.Delete(table.Portraits, string(id), document)
}

func dropRetractedPortrait(tx domain.Tx, event feature.Retracted) error {
	if document, err := portraitDocument(tx, event.Case.ID); document != "" || err != nil {
		return err
	}
	return dropPortrait(tx, event.Case.ID)
}

// SetPortrait shows a photo to the person's team. The error is Invalid with the field "document", NotFound or Forbidden.
func (s *Service) SetPortrait(ctx context.Context, by domain.Actor, id domain.CaseID, in PortraitChoice) error {
	var picture []byte
	if domain.IsID(string(in.Document)) {
		var err error
		picture, err = s.cases.Thumbnail(ctx, by, id, in.Document)
		if err != nil && !errors.Is(err, domain.NotFound) { // the write says whether the case or the document is missing
			return err
		}
	}
	return s.base.WriteCase(ctx, by, domain.AddToCase, ofPortrait, id, func(tx *domain.GuardedTx, _ domain.Case) error {
		if err := dropPortrait(tx, id); err != nil || in.Document == "" {
			return err
		}
		unusable := domain.JoinFieldErrors(
			domain.FieldError{Field: "document", Words: "must be a readable JPEG or PNG of the kind photo in this case"},
		)
		if picture == nil {
			return unusable
		}
		document, err := domain.DocumentsTable.Row(tx, id, in.Document)
		if !CanBePortrait(document) {
			return cmp.Or(err, unusable)
		}
		tx.Line.Document = in.Document
		return portraitsTable.Put(tx, id, in.Document, portrait{picture})
	})
}

// Portrait returns a JPEG to whoever helps or leads the person. The error is NotFound or Forbidden.
func (s *Service) Portrait(ctx context.Context, by domain.Actor, id domain.CaseID) ([]byte, error) {
	var row portrait
	err := s.read(ctx, by, ofPortrait, func(r request) error {
		if err := r.audit(id); err != nil {
			return err
		}
		person, err1 := r.open(id)
		document, err2 := portraitDocument(r.tx, id)
		if person == nil || document == "" {
			return cmp.Or(err1, err2, domain.NotFound.Because("there is no such document"))
		}
		row, err2 = portraitsTable.Row(r.tx, id, document)
		return cmp.Or(err1, err2)
	})
	return stored.ZeroOnError(row.JPEG, err)
}

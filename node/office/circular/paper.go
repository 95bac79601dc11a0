package circular

import (
	"context"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/domain"
)

// A Paper is all that an officer needs to sign a circular on a computer without a line. With the approval
// added it is also a CircularSignature.
type Paper struct {
	Federation string             `json:"federation"`
	Text       string             `json:"text"`
	File       []byte             `json:"file"`
	Approval   *multisig.Approval `json:"approval,omitempty"`
}

// MaxPaper is the size of the largest Paper in JSON.
const MaxPaper = 2 * MaxFile

// Read returns what a paper says. It believes nothing but the text and the file. The error is Invalid.
func (p Paper) Read() (Text, Content, error) {
	t, err := ParseText(p.Text)
	if err != nil {
		return t, Content{}, err
	}
	if broadcast.Checksum(p.File) != t.Checksum {
		return t, Content{}, errOtherFile
	}
	c, err := contentOf(t, p.File)
	return t, c, err
}

var errOtherFile = domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: "is missing, or is not the one that the text names"})

// Propose returns the paper that makes a file the next version of its subject. Nothing is kept before an
// officer has signed it. The error is Invalid, Forbidden or Unavailable.
func (s *Service) Propose(ctx context.Context, by domain.Actor, kind, title string, file []byte) (Paper, error) {
	all, err := s.ToSign(ctx, by)
	if err != nil {
		return Paper{}, err
	}
	file, err = Prepare(kind, file)
	if err != nil {
		return Paper{}, err
	}
	t, err := Compose(kind, title, file, s.cfg.Clock())
	return all.PaperFor(t, file), err
}

// PaperFor makes t the next version of its subject, and dates it within today's sitting even if the clock is behind.
func (all Circulars) PaperFor(t Text, file []byte) Paper {
	if t.Made.Before(all.Since) {
		t.Made = all.Since
	}
	return Paper{Federation: all.Council.Federation, Text: t.Next(all.Items).String(), File: file}
}

// ToSign is List for those who may hand in signatures, once this node knows the officers.
func (s *Service) ToSign(ctx context.Context, by domain.Actor) (Circulars, error) {
	if err := s.cfg.ViewImpersonal(func(tx domain.Tx) error { return s.cfg.Authorizer.Check(tx, by, domain.ManageNode, nil) }); err != nil {
		return Circulars{}, err
	}
	if _, err := s.officers(); err != nil {
		return Circulars{}, err
	}
	return s.List(ctx, by)
}

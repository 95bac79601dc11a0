package partner

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/input/photo"
	"serasi/node/platform/feature"
)

// A SharedMemo is an agreement of several parties, as each of the further partners shows it.
type SharedMemo struct {
	KeptWith domain.BalaiCode `json:"keptWith" doc:"The partner at which it is changed, and which has its scan"`
	Memo
}

// shareAgreements copies the agreements of p to the other partners that they name, and takes the
// former ones away. Each row then tells by itself whether an agreement is in force.
func shareAgreements(tx domain.Tx, p Partner, former []Memo) error {
	for i, named := range slices.Concat(p.Agreements, former) {
		for _, code := range named.Partners {
			other, err := Load(tx, code)
			if code == p.Code || errors.Is(err, domain.NotFound) {
				field := domain.IndexedFieldName("agreements", i) + ".partners"
				return domain.JoinFieldErrors(domain.FieldError{Field: field, Words: "is not the code of a partner"})
			}
			other.Shared = slices.DeleteFunc(other.Shared, func(m SharedMemo) bool { return m.KeptWith == p.Code })
			for _, m := range p.Agreements {
				if slices.Contains(m.Partners, code) {
					other.Shared = append(other.Shared, SharedMemo{p.Code, m})
				}
			}
			if err != nil {
				return err
			}
			if err := putPartner(tx, other); err != nil {
				return err
			}
		}
	}
	return nil
}

// AllAgreements returns the agreements of p, wherever they are kept.
func (p Partner) AllAgreements() []Memo {
	all := slices.Clone(p.Agreements)
	for _, m := range p.Shared {
		all = append(all, m.Memo)
	}
	return all
}

// Warnings is Details.Warnings with the agreements that are kept with other partners.
func (p Partner) Warnings(day domain.Day) []string {
	p.Agreements = p.AllAgreements()
	return p.Details.Warnings(day)
}

// An AgreementScan is the signed paper of an agreement, or a certificate of accreditation.
type AgreementScan struct {
	ID    string    `json:"id"` // the name of its blob
	Title string    `json:"title"`
	Media string    `json:"media"`
	Size  int64     `json:"size"`
	At    time.Time `json:"at"`
	Lost  bool      `json:"lost,omitempty" doc:"Its content is not on this node any more"`
}

// FileName is what a download is called.
func (s AgreementScan) FileName() string {
	medium, _ := domain.MediumOf(s.Media)
	return "perjanjian-" + string(domain.DayOf(s.At)) + medium.End
}

const ofScan = "scan of an agreement"

// AddScan keeps a PDF or a picture of at most 25 MiB with a partner.
func (r *Register) AddScan(ctx context.Context, by domain.Actor, code domain.BalaiCode, title string, content io.Reader) (s AgreementScan, err error) {
	if err := r.cfg.Read(ctx, by, domain.SetUp, ofScan, func(tx *domain.GuardedTx) error { // before the upload
		_, err := Load(tx, code)
		return err
	}); err != nil {
		return s, err
	}
	body := bufio.NewReader(io.LimitReader(content, domain.MaxDocument+1))
	head, err := body.Peek(512)
	if err != nil && !errors.Is(err, io.EOF) {
		return s, err
	}
	var f domain.Checker
	f.Need("title", title, domain.MaxValue)
	medium, _ := domain.Sniff(head)
	if r.cfg.Blobs == nil || medium.Type != "application/pdf" && !strings.HasPrefix(medium.Type, "image/") {
		f.Addf("file", "must be a PDF or a picture")
	}
	if err := domain.JoinFieldErrors(f...); err != nil {
		return s, err
	}
	if photo.IsPicture(medium.Type) {
		picture, err := io.ReadAll(body)
		if err != nil {
			return s, err
		}
		if len(picture) > domain.MaxDocument {
			return s, domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: "is larger than 25 MiB"})
		}
		body.Reset(bytes.NewReader(photo.WithoutPosition(picture)))
	}
	s = AgreementScan{Title: title, Media: medium.Type, At: r.now()}
	if s.ID, s.Size, _, err = r.cfg.Blobs.PutBlob(ctx, domain.NodeOwner, body); err != nil {
		return s, err
	}
	err = r.cfg.Write(ctx, by, domain.SetUp, ofScan, func(tx *domain.GuardedTx) error {
		p, err := Load(tx, code)
		if s.Size > domain.MaxDocument {
			f.Addf("file", "is larger than 25 MiB")
		}
		if p.Scans = append(p.Scans, s); len(p.Scans) > domain.MaxCodes {
			f.Addf("file", "has %d entries; at most %d are possible", len(p.Scans), domain.MaxCodes)
		}
		if err := cmp.Or(err, domain.JoinFieldErrors(f...)); err != nil {
			return err
		}
		return putPartner(tx, p)
	})
	if err != nil {
		return AgreementScan{}, errors.Join(err, r.cfg.Blobs.DropBlob(s.ID))
	}
	return s, nil
}

func (p Partner) scan(id string) (AgreementScan, error) {
	s, found := domain.First(p.Scans, func(s AgreementScan) bool { return s.ID == id })
	if !found {
		return s, domain.NotFound.Because("there is no such document")
	}
	return s, nil
}

// OpenScan returns a scan with its content, which the caller closes.
func (r *Register) OpenScan(ctx context.Context, by domain.Actor, code domain.BalaiCode, id string) (AgreementScan, io.ReadCloser, error) {
	p, _, err := r.Partner(ctx, by, code)
	s, missing := p.scan(id)
	if err := cmp.Or(err, missing); err != nil {
		return s, nil, err
	}
	s.At = s.At.In(r.cfg.Zone) // its day is in the name of the file
	content, err := OpenFile(r.cfg.Blobs, domain.NodeOwner, id)
	return s, content, err
}

// DropScan removes a scan.
func (r *Register) DropScan(ctx context.Context, by domain.Actor, code domain.BalaiCode, id string) error {
	err := r.cfg.Write(ctx, by, domain.SetUp, ofScan, func(tx *domain.GuardedTx) error {
		p, err := Load(tx, code)
		if _, missing := p.scan(id); cmp.Or(err, missing) != nil {
			return cmp.Or(err, missing)
		}
		p.Scans = slices.DeleteFunc(p.Scans, func(s AgreementScan) bool { return s.ID == id })
		return putPartner(tx, p)
	})
	if err != nil {
		return err
	}
	return r.cfg.Blobs.DropBlob(id)
}

// tableHooks look after reply codes, and the scans of agreements.
func (*Register) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{replyCodes, openReferrals, {Table: table.Partners, Files: func(tx domain.Tx, keep func(string)) error {
		all, err := PartnersTable.Rows(tx, domain.NodeOwner)
		for _, p := range all {
			for _, s := range p.Scans {
				keep(s.ID)
			}
		}
		return err
	}}}
}

package partner

import (
	"errors"
	"io"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// Blobs stores the files of partners.
type Blobs interface {
	caseload.Blobs
	// HasBlob is false only if the content is surely not there.
	HasBlob(name string) bool
}

// A LostFile is a file of a partner whose row is here without its content, as after a restore.
type LostFile struct {
	Partner domain.BalaiCode
	Owner   string // whose key encrypts it
	Blob    string
}

// OpenFile opens a file that a row names. The error is NotFound if its content is lost.
func OpenFile(blobs Blobs, owner, name string) (io.ReadCloser, error) {
	content, err := blobs.OpenBlob(owner, name)
	if errors.Is(err, domain.NotFound) {
		return nil, domain.NotFound.Because("the content of this document is lost: upload it again, or ask whoever sent it")
	}
	return content, err
}

// markLostScans changes the scans in place. Their row must not be stored afterwards.
func (r *Register) markLostScans(partners ...Partner) {
	if r.cfg.Blobs == nil {
		return
	}
	for _, p := range partners {
		for i, scan := range p.Scans {
			p.Scans[i].Lost = !r.cfg.Blobs.HasBlob(scan.ID)
		}
	}
}

// LostFiles lists the lost scans of agreements. It is work of the node, and gives out only codes and ids.
func (r *Register) LostFiles() ([]LostFile, error) {
	all, err := stored.In(r.cfg.ViewImpersonal, func(tx domain.Tx) ([]Partner, error) {
		return PartnersTable.Rows(tx, domain.NodeOwner)
	})
	r.markLostScans(all...)
	var lost []LostFile
	for _, p := range all {
		for _, scan := range p.Scans {
			if scan.Lost {
				lost = append(lost, LostFile{Partner: p.Code, Owner: domain.NodeOwner, Blob: scan.ID})
			}
		}
	}
	return lost, err
}

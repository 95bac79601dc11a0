package feature

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/revocation"
)

// Retracted says that an entry was taken out of a case file as entered in error, or that this was undone.
// The file has changed already. A feature that keeps or has sent a copy of an entry answers it.
type Retracted struct {
	revocation.Retraction
	Origin  EntryOrigin
	Case    domain.Case
	Claims  []domain.IdentityDetail // that were taken out
	Phrases []string                // of the entry, by which a text that quotes it is found

	Consents []domain.ConsentID // that hold again, because their withdrawal was entered in error

	Notify  bool // this balai is the first to know, so it notifies the holders of the case
	InOffer bool // staff here retracted it, and it is in the sealed file of the transfer that is under way
	Shared  bool // it was retracted in another case of the person, whose entries this one shows
}

// An EntryOrigin tells who can have been given an entry. It is stored, and zero if this balai never had the entry.
type EntryOrigin struct {
	Written time.Time        `json:"written,omitzero"`
	By      domain.UserID    `json:"by,omitempty"`
	Balai   domain.BalaiCode `json:"balai,omitempty"`
	Letters []string         `json:"letters,omitempty"` // numbers of the signed letters that quote it
}

// Package programme proposes people to the offices that grant social programmes and identity papers,
// and keeps the programmes and laws that a balai adds to the built-in lists.
//
// A proposal gathers the people for one programme and one office until the head signs its letter.
// Neither the proposal nor the letter holds anything of a person: that stays under the key of each
// case. An answer is a record in the case, whether it was entered here, imported, or written there.
package programme

import (
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// Words of the audit trail. They are stored: add, never rename.
const (
	ofProposal = "proposal"
	ofAnnex    = "proposal annex"
	ofLists    = "programme and law lists"
)

// Config is what a Service needs. All of it is required.
type Config struct {
	feature.Base
	Cases   *caseload.Cases
	Letters *letter.Service
}

// Service holds the use cases. Its methods may be called concurrently.
type Service struct{ cfg Config }

// New returns the use cases, or says what c lacks.
func New(c Config) (*Service, error) {
	return &Service{c}, domain.Lacking("programme", map[string]bool{
		"Cases":   c.Cases == nil,
		"Letters": c.Letters == nil,
	})
}

// openCase opens one of several cases. A refusal is about the proposal, and its line names no case.
func openCase(r *domain.GuardedTx, act domain.Action, id domain.CaseID) (domain.Case, error) {
	c, err := r.Case(act, id)
	if err != nil {
		r.Line.Case, r.Line.Person = "", ""
	}
	return c, err
}

package publicrequest

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// ConsentGivers may agree that an asker hears of a case. A relative may not: the asker often is one.
var ConsentGivers = caseload.NewsGivers

// A NewsConsent lets the holder of a code follow a case. It is withdrawn like any other consent.
type NewsConsent struct {
	GivenBy string `json:"givenBy" doc:"person or guardian"`
	How     string `json:"how,omitempty" doc:"As for other consents; without it: spoken"`
}

// A CaseFromRequest is what staff add to a request to make it a case.
type CaseFromRequest struct {
	Name            string                        `json:"name,omitempty" doc:"Without it: as the asker wrote"`
	Urgency         domain.Urgency                `json:"urgency,omitempty"`
	Confidentiality []domain.ConfidentialityGroup `json:"secrecy,omitempty"`
	Bidang          referral.Bidang               `json:"bidang,omitempty"`
	Consent         NewsConsent                   `json:"consent,omitzero" doc:"Needs the right to change the new case"`
}

var errNotMovable = domain.Conflict.Because("this is a complaint, or it has become a case already")

// OpenCase registers the person of a request with all that was said, and answers the request.
func (s *Service) OpenCase(
	ctx context.Context, by domain.Actor, id ID, version uint64, in CaseFromRequest,
) (none caseload.Registered, _ error) {
	var f domain.Checker
	f.Text("name", in.Name, MaxLine)
	in.Bidang.Check(&f)
	if in.Consent != (NewsConsent{}) {
		f.Within("consent", in.Consent.check())
	}
	seen, err := s.Get(ctx, by, id)
	if err := cmp.Or(err, domain.JoinFieldErrors(f...)); err != nil {
		return none, err
	}
	link := func(tx domain.Tx, opened []caseload.Registered) error {
		r, err := load(tx, id)
		if err := cmp.Or(s.cfg.Authorizer.Check(tx, by, access.AnswerRequests, nil), err); err != nil {
			return err
		}
		err = r.takeStep(version, func() error {
			return s.linkToCase(r, by, opened[0].Case, in)
		})
		if err != nil {
			return err
		}
		line := by.Did(access.AnswerRequests, "request became case")
		line.Why, line.Case = id.Number(), r.Case
		opened[0].Case, err = domain.CaseOf(tx, r.Case) // a consent has changed its version
		if err != nil {
			return err
		}
		return s.cfg.Record(tx, line)
	}
	opened, err := s.cfg.Cases.Forms().RegisterWith(ctx, by, in.registration(seen.Said), link)
	if err != nil {
		return none, err
	}
	return opened[0], nil
}

// linkToCase ends a request because the case c was opened from it.
func (s *Service) linkToCase(r *record, by domain.Actor, c domain.Case, in CaseFromRequest) error {
	if r.Complaint || r.Case != "" {
		return errNotMovable
	}
	r.Case, r.AgreedBy, r.AgreedHow, r.Bidang = c.ID, "", "", cmp.Or(in.Bidang, r.Bidang)
	r.Unfiled, r.SaidUnfiled = 0, false
	if err := s.takeBack(r); err != nil {
		return err
	}
	if err := s.cfg.Cases.AddFirstNote(r.tx, c, r.asNote()); err != nil {
		return err
	}
	if err := s.introduce(r, by); err != nil {
		return err
	}
	if err := s.finish(r, BecameCase); err != nil {
		return err
	}
	if in.Consent == (NewsConsent{}) {
		return nil
	}
	return s.addConsent(r, by, in.Consent)
}

func (in CaseFromRequest) registration(said Submission) caseload.Registration {
	name := cmp.Or(in.Name, said.PersonName())
	claims := []domain.IdentityDetail{{Kind: domain.DetailName, Value: name}, {Kind: domain.DetailRegion, Value: said.Place}}
	return caseload.Registration{
		People: []caseload.Newcomer{{}},
		Intake: domain.Intake{
			Claims:          slices.DeleteFunc(claims, func(c domain.IdentityDetail) bool { return domain.Visible(c.Value) == "" }),
			Confidentiality: in.Confidentiality,
			Urgency:         cmp.Or(in.Urgency, domain.NotUrgent),
			Basis:           domain.ByPublicTask,
			Source:          "permintaan dari rumah",
			Need:            said.Need,

			AlreadyWaits: true,
		},
	}
}

// PersonName is the name of whoever needs help, if the asker gave it.
func (in Submission) PersonName() string {
	if in.Relation == "self" {
		return cmp.Or(in.Name, in.Asker)
	}
	return in.Name
}

// asNote holds what has no field in a case, so that it travels with the file and outlives the request.
func (r *record) asNote() string {
	shown := r.usableContent()
	lines := []string{"Permintaan " + r.ID.Number()}
	add := func(label, text string) {
		if text != "" {
			lines = append(lines, label+": "+text)
		}
	}
	if r.SaidUnfiled { // only a new case takes these into its fields
		add("Kebutuhan", shown.Said.Need)
		add("Nama", shown.Said.Name)
		add("Tempat", shown.Said.Place)
	}
	add("Untuk", indonesianCodes[shown.Said.Age])
	add("Pemohon", shown.Said.Asker)
	add("Hubungan", indonesianCodes[shown.Said.Relation])
	add("Kontak", shown.Said.Reach)
	for _, a := range shown.Added {
		add("Tambahan", a.Text)
	}
	for _, a := range shown.Replies {
		add("Balasan", a.Text)
	}
	return strings.Join(lines, "\n")
}

// unfiledNotes returns the notes that the case of r still lacks.
func (r *record) unfiledNotes() (notes []string) {
	if r.SaidUnfiled {
		return []string{r.asNote()}
	}
	for _, added := range r.unfiledAdditions() {
		notes = append(notes, "Tambahan dari pemegang kode: "+added.Text)
	}
	return notes
}

// fileInCase copies the words that by has just answered into the case of r. If by may not write
// there, or the case takes no such note, they stay in the request alone.
func (s *Service) fileInCase(r *record, by domain.Actor) error {
	if r.Case == "" || r.Withdrawn {
		return nil
	}
	for _, note := range r.unfiledNotes() {
		err := s.cfg.Cases.AddStrangerNote(r.tx, by, r.Case, "Permintaan "+r.ID.Number(), note)
		if errors.Is(err, domain.NotFound) || errors.Is(err, domain.Conflict) || errors.Is(err, domain.Forbidden) {
			return nil
		} else if err != nil {
			return err
		}
	}
	r.Unfiled, r.SaidUnfiled = 0, false
	return nil
}

func (c NewsConsent) check() (f domain.Checker) {
	f.OneOf("givenBy", c.GivenBy, ConsentGivers...)
	f.OneOfOrEmpty("how", c.How, caseload.AllWays...)
	return f
}

func (s *Service) addConsent(r *record, by domain.Actor, in NewsConsent) error {
	if r.Case == "" {
		return domain.Conflict.Because("this request has not become a case")
	}
	c, err := domain.CaseOf(r.tx, r.Case)
	if err != nil {
		return err
	}
	if err := cmp.Or(s.cfg.Authorizer.Check(r.tx, by, domain.WriteCase, &c), domain.JoinFieldErrors(in.check()...)); err != nil {
		return err
	}
	return s.cfg.Cases.AddConsentIn(r.tx, by, c.ID, s.outsider(r).Consent(in.GivenBy, cmp.Or(in.How, "spoken")))
}

// Agree records later that the asker may follow the case. A secret case still shows nothing.
func (s *Service) Agree(ctx context.Context, by domain.Actor, id ID, version uint64, in NewsConsent) (PublicRequest, error) {
	return s.change(ctx, by, id, version, "request consent", func(_ *domain.GuardedTx, r *record) error { return s.addConsent(r, by, in) })
}

// A CodeOrder asks for a code to a case that did not begin as a request.
type CodeOrder struct {
	Holder string `json:"holder" doc:"Who gets the code"`
	NewsConsent
}

// GiveCode lets the person, or somebody whom they name, follow a case from home.
func (s *Service) GiveCode(ctx context.Context, by domain.Actor, id domain.CaseID, in CodeOrder) (IssuedCode, error) {
	var f domain.Checker
	f.Need("holder", in.Holder, MaxLine)
	return s.issue(ctx, by, Submission{Asker: in.Holder}, func(tx *domain.GuardedTx, r *record) error {
		r.Case, r.Counted = id, true
		if err := cmp.Or(access.NotSuspended(r.tx), domain.JoinFieldErrors(f...)); err != nil {
			return err
		}
		if _, err := tx.Case(domain.WriteCase, id); err != nil {
			return err
		}
		tx.Line.Case, tx.Line.Person = "", "" // the line of the consent names them
		if err := s.introduce(r, by); err != nil {
			return err
		}
		if err := s.addConsent(r, by, in.NewsConsent); err != nil {
			return err
		}
		return s.finish(r, BecameCase)
	})
}

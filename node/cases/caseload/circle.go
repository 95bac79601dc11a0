package caseload

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

const ofCircle = "people around" // in the audit trail

// What the person lets somebody hear.
const (
	HearsProgress = "progress" // the place and the stage
	HearsHealth   = "health"   // also their health, which staff tell themselves: no code or desk shows it
	HearsNothing  = "nothing"
)

// NewsAnswers are the answers to "may we tell them?".
var NewsAnswers = []string{HearsProgress, HearsHealth, HearsNothing}

// Why nobody is asked for, and no code or desk shows anything more.
const (
	SilentSecret     = "secret"
	SilentRestricted = "restricted"
	SilentDied       = "died" // who was allowed to hear still sees that the service has ended
)

// A Circle is the people around the person of a case.
type Circle struct {
	People []RelatedPersonView `json:"people"`
	Silent string              `json:"silent,omitempty" doc:"Why the person is not asked: secret, restricted or died"`
	Hidden bool                `json:"hidden,omitempty" doc:"Your part in the team does not include the family"`

	Carers []referral.DistantCarer `json:"carers,omitempty" doc:"Of a child, if other balai serve them"`
}

// A RelatedPersonView is somebody around the person, as staff see them. A barred one has no telephone, and
// an unnamed one nothing that says who they are.
type RelatedPersonView struct {
	ID      care.ID `json:"id"`
	Version uint64  `json:"version" doc:"0 as long as only the intake form or a consent names them"`
	care.RelatedPersonDetails
	Came     string    `json:"came,omitempty" doc:"request, referral, code or intake; absent if added by hand"`
	Reporter bool      `json:"reporter,omitempty" doc:"The intake form names them as who reported"`
	ByForm   bool      `json:"byForm,omitempty" doc:"It is the intake form that bars them or keeps them unnamed"`
	Office   string    `json:"office,omitempty" doc:"The partner for which they referred"`
	Number   string    `json:"number,omitempty" doc:"Of their request or referral, as they know it"`
	Ref      string    `json:"ref,omitempty" doc:"The id of that, while this balai has it"`
	Asked    time.Time `json:"asked,omitzero" doc:"When they asked or referred"`

	Hears    string           `json:"hears,omitempty" doc:"progress, health or nothing; absent until the person has answered"`
	Answered time.Time        `json:"answered,omitzero"`
	Consent  domain.ConsentID `json:"consent,omitempty" doc:"The one that holds"`
	AgreedAt domain.BalaiCode `json:"agreedAt,omitempty" doc:"It was given at this other balai, and opens nothing here"`
	Follows  bool             `json:"follows,omitempty" doc:"They have a code or a desk at which this balai's news shows"`
	Waits    bool             `json:"waits,omitempty" doc:"They wait for news, and the person has not been asked"`
	MayAsk   bool             `json:"mayAsk,omitempty" doc:"The person can be asked about them now"`

	row  care.Record[care.RelatedPerson]
	held []domain.Consent // that name them and hold now

	inheritedBans []string // the keys of bans on them in other cases of the person
}

// An IntakeChannel is a feature through which people ask for a person and hear back.
type IntakeChannel interface {
	// Shows reports whether the request or referral ref is still here, and whether news would show on it.
	Shows(tx domain.Tx, ref string) (kept, shows bool, err error)
	// Agreed says that the person lets its author hear under a consent, perhaps in place of an earlier one.
	Agreed(tx domain.Tx, ref string, was, now domain.ConsentID) error
}

// UseIntakeChannel connects the feature of ByRequest or of ByReferral. Call it before any use case runs.
func (cs *Cases) UseIntakeChannel(came string, d IntakeChannel) { cs.channels.Store(came, d) }

func (cs *Cases) channel(came string) IntakeChannel {
	if came != care.ByReferral {
		came = care.ByRequest
	}
	found, _ := cs.channels.Load(came)
	d, _ := found.(IntakeChannel)
	return d
}

// Circle returns the people around the person, those who wait first. The error is NotFound or Forbidden.
func (cs *Cases) Circle(ctx context.Context, by domain.Actor, id domain.CaseID, lang domain.Language) (Circle, error) {
	return read(ctx, cs, by, ofCircle, id, func(r *domain.GuardedTx, c domain.Case) (Circle, error) {
		circle, err := cs.circleFor(r, by, c, lang)
		circle.People = slices.DeleteFunc(circle.People, func(a RelatedPersonView) bool { return a.Removed })
		if err != nil || circle.Hidden || !isResponsible(c) {
			return circle, err
		}
		isHere := func(l LinkRow) bool { return l.ConfirmedBy == cs.cfg.Balai } // then the relations say who may know of them
		circle.Carers, err = CarersOf(r, string(c.ID), cs.cfg.Now(), isHere)
		return circle, err
	})
}

func (cs *Cases) circleFor(tx domain.Tx, by domain.Actor, c domain.Case, lang domain.Language) (Circle, error) {
	return cs.circleIn(tx, by, c, lang, cs.sightOf(tx, by, c))
}

// circleIn takes people from those answers that sees allows.
func (cs *Cases) circleIn(tx domain.Tx, by domain.Actor, c domain.Case, lang domain.Language, sees forms.Sight) (Circle, error) {
	if err := cs.authorizer.MaySee(tx, by, c, domain.Specific, ""); errors.Is(err, domain.Forbidden) {
		return Circle{People: []RelatedPersonView{}, Hidden: true}, nil
	} else if err != nil {
		return Circle{}, err
	}
	circle, err := cs.circleOf(tx, c, lang, sees)
	if err != nil {
		return Circle{}, err
	}
	for i := range circle.People {
		if err := cs.lookAtChannels(tx, &circle.People[i]); err != nil {
			return Circle{}, err
		}
	}
	return circle, nil
}

// contacts are those around the person who have a name and may be contacted.
func (cs *Cases) contacts(
	tx domain.Tx, by domain.Actor, c domain.Case, lang domain.Language, sees forms.Sight,
) (list []Contact, _ error) {
	circle, err := cs.circleIn(tx, by, c, lang, sees)
	for _, a := range circle.People {
		if a.Name != "" && !a.Barred && !a.Removed {
			reporter := a.Reporter || !a.Asked.IsZero() && !a.Guardian
			list = append(list, Contact{Name: a.Name, Relation: a.Relation, Phone: a.Phone, Guardian: a.Guardian, Reporter: reporter})
		}
	}
	return list, err
}

func seesAll(domain.ConfidentialityGroup) bool { return true }

func (cs *Cases) circleOf(
	tx domain.Tx, c domain.Case, lang domain.Language, sees forms.Sight,
) (Circle, error) {
	rows, err1 := care.RecordsOf(tx, care.CircleTable, c.ID)
	consents, err2 := disclosure.Consents(tx, c)
	intake, err3 := intakePeopleOf(tx, c, lang, sees)
	file, err4 := personFileOf(tx, c)
	if err := cmp.Or(err1, err2, err3, err4); err != nil {
		return Circle{}, err
	}
	banned, err := file.withInheritedBans(nil)
	if err != nil {
		return Circle{}, err
	}
	listed := slices.Clone(rows)
	for _, a := range banned { // an assessment must not offer them as a contact
		listed = append(listed, a.row)
	}
	if err := intake.addAssessed(tx, c, listed, sees); err != nil {
		return Circle{}, err
	}
	people, err := file.withInheritedBans(intake.with(c, withConsentsOnly(c, rows, consents)))
	if err != nil {
		return Circle{}, err
	}
	circle := Circle{People: people}
	if err := obeyPendingBans(tx, c, circle.People); err != nil || len(circle.People) == 0 {
		return circle, err
	}
	person, err := disclosure.Of(tx, c.ID)
	switch {
	case person.Secret:
		circle.Silent = SilentSecret
	case person.Restricted:
		circle.Silent = SilentRestricted
	case c.Died != "" || c.Reason == "meninggal": // earlier releases kept only the reason
		circle.Silent = SilentDied
	}
	for i := range circle.People {
		a := &circle.People[i]
		cs.readAnswer(a, person, consents)
		a.MayAsk = circle.Silent == "" && !a.Barred && !a.Unnamed && !a.Removed && checkResponsible(c) == nil
		a.Waits = a.MayAsk && a.Hears == "" && !a.row.Data.Asked.IsZero() && c.State != domain.Closed
	}
	slices.SortStableFunc(circle.People, func(a, b RelatedPersonView) int { return a.rank() - b.rank() })
	return circle, err
}

func (v RelatedPersonView) rank() int {
	return slices.Index([]bool{v.Waits, v.Guardian, !v.Barred, true}, true)
}

// unstored is the row that somebody gets once anything is written about them. Its id tells nothing of the name.
func unstored(c domain.Case, name string, s care.RelatedPerson) care.Record[care.RelatedPerson] {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %d %s", c.ID, c.Opened.UnixNano(), strings.ToLower(name)))
	return care.Record[care.RelatedPerson]{ID: care.ID(hex.EncodeToString(sum[:16])), Data: s}
}

// withConsentsOnly adds those whom only a consent names: their request was deleted before cases
// kept who asked, or the case came from an older node.
func withConsentsOnly(c domain.Case, rows []care.Record[care.RelatedPerson], consents []domain.Consent) []care.Record[care.RelatedPerson] {
	for _, consent := range consents {
		o, news := outsiderOf(consent)
		if news && !slices.ContainsFunc(rows, func(r care.Record[care.RelatedPerson]) bool { return namedBy(r, o.Key) }) {
			rows = append(
				rows, unstored(c, o.Key,
					care.RelatedPerson{RelatedPersonDetails: care.RelatedPersonDetails{Name: o.Name}, Came: care.ByCode, Key: o.Key}),
			)
		}
	}
	return rows
}

// with lists the rows and the people of the intake form, each once.
func (people intakePeople) with(c domain.Case, rows []care.Record[care.RelatedPerson]) []RelatedPersonView {
	list, left := []RelatedPersonView{}, slices.Clone(people.shown)
	for _, r := range rows {
		s := r.Data
		a := RelatedPersonView{
			ID: r.ID, Version: r.Version, RelatedPersonDetails: s.RelatedPersonDetails, Came: s.Came, Office: s.Office, Asked: s.Asked, row: r,
		}
		if len(s.Numbers) > 0 {
			a.Number = s.Numbers[0]
		}
		// Anybody can type the guardian's name into a request, so there the telephone must fit too.
		i := slices.IndexFunc(left, func(x Contact) bool {
			return feature.SameName(s.Name, x.Name) && !s.Removed && !s.Unnamed && (s.Asked.IsZero() || x.Phone == "" || samePhone(s.Phone, x.Phone))
		})
		if (!s.Asked.IsZero() || s.Came == care.ByIntake && i < 0) && mayBe(s, people.unnamed) {
			a.Unnamed, a.ByForm = true, true
		} else if i >= 0 {
			a.takeFrom(left[i])
			left = slices.Delete(left, i, i+1)
		}
		list = append(list, people.protect(a))
	}
	for _, x := range left {
		r := unstored(c, x.Name, care.RelatedPerson{RelatedPersonDetails: care.RelatedPersonDetails{Name: x.Name}, Came: care.ByIntake})
		if !slices.ContainsFunc(list, func(a RelatedPersonView) bool { return a.ID == r.ID }) {
			a := RelatedPersonView{ID: r.ID, RelatedPersonDetails: r.Data.RelatedPersonDetails, Came: care.ByIntake, row: r}
			a.takeFrom(x)
			list = append(list, people.protect(a))
		}
	}
	return list
}

func (v *RelatedPersonView) takeFrom(x Contact) {
	if v.Asked.IsZero() {
		v.Relation = cmp.Or(v.Relation, x.Relation)
	} else { // a request knows only "family"
		v.Relation = cmp.Or(x.Relation, v.Relation)
	}
	v.Phone, v.Guardian, v.Reporter = cmp.Or(v.Phone, x.Phone), v.Guardian || x.Guardian, x.Reporter
}

func (people intakePeople) protect(a RelatedPersonView) RelatedPersonView {
	if slices.ContainsFunc(people.barred, func(x Contact) bool { return feature.SameName(a.Name, x.Name) }) {
		a.Barred, a.ByForm = true, true
	}
	if a.Barred {
		a.Phone = ""
	}
	if a.Unnamed {
		a.RelatedPersonDetails = care.RelatedPersonDetails{Barred: a.Barred, Unnamed: true, Removed: a.Removed}
		a.Office, a.Number, a.Reporter = "", "", false
	}
	return a
}

// ownKey ends the key by which each balai names somebody who did not come through its own channel.
func ownKey(id care.ID) string { return " O-" + strings.ToUpper(string(id[max(len(id)-8, 0):])) }

func namedBy(r care.Record[care.RelatedPerson], key string) bool {
	return key != "" && (key == r.Data.Key || strings.HasSuffix(key, ownKey(r.ID)))
}

func (cs *Cases) isKeyHere(key string) bool { return strings.HasPrefix(key, string(cs.cfg.Balai)+" ") }

// outsider is somebody as the consents of this balai name them. It is the office that hears, not its volunteer.
func (cs *Cases) outsider(r care.Record[care.RelatedPerson]) Outsider {
	o := Outsider{Key: r.Data.Key, Name: cmp.Or(r.Data.Office, r.Data.Name, NamelessHolder)}
	if !cs.isKeyHere(o.Key) {
		o.Key = string(cs.cfg.Balai) + ownKey(r.ID)
	}
	return o
}

// NamelessHolder is how a consent calls somebody who gave no name.
const NamelessHolder = "Pemegang kode"

// readAnswer says what the person has answered about a.
func (cs *Cases) readAnswer(a *RelatedPersonView, person disclosure.Standing, consents []domain.Consent) {
	s, now := a.row.Data, cs.now()
	if s.Refusal != nil {
		a.Hears, a.Answered = HearsNothing, s.Answered
	}
	var holds domain.Consent
	for _, c := range consents {
		o, _ := outsiderOf(c)
		if !namedBy(a.row, o.Key) || !o.isNamedIn(c) {
			continue
		}
		if c.Valid(now) {
			a.held = append(a.held, c)
		}
		switch {
		case s.Came == care.ByReferral && s.Answered.IsZero(): // each referral needs its own yes
		case c.Withdrawn.IsZero() && (c.NeedsGuardian || c.HasLapsed(now)): // nobody has said no, so it is asked again
		case !c.Valid(now) || !person.Agreed(disclosure.Outsider(o.isNamedIn, nil), now):
			if a.Hears = HearsNothing; c.Withdrawn.After(a.Answered) {
				a.Answered = c.Withdrawn
			}
		case holds.ID == "" || cs.isKeyHere(o.Key):
			holds, a.AgreedAt = c, ""
			if !cs.isKeyHere(o.Key) {
				a.AgreedAt = c.Balai
			}
		}
	}
	if holds.ID != "" {
		a.Hears, a.Answered, a.Consent = HeardUnder(holds), holds.At, holds.ID
	}
}

// HeardUnder says what a consent to news lets somebody hear.
func HeardUnder(c domain.Consent) string {
	if c.Purpose == healthPurpose {
		return HearsHealth
	}
	return HearsProgress
}

// lookAtChannels says whether a has a code or a desk here.
func (cs *Cases) lookAtChannels(tx domain.Tx, a *RelatedPersonView) error {
	s := a.row.Data
	if d := cs.channel(s.Came); d != nil && s.Ref != "" && cs.isKeyHere(s.Key) {
		kept, shows, err := d.Shows(tx, s.Ref)
		if err != nil {
			return err
		}
		if a.Follows = shows; kept && !a.Unnamed {
			a.Ref = s.Ref
		}
	}
	if d := cs.channel(care.ByCode); d != nil && s.Code != "" {
		_, shows, err := d.Shows(tx, s.Code)
		a.Follows = a.Follows || shows
		return err
	}
	return nil
}

// Unasked returns those who wait for news of a case, and about whom the person has not been asked.
// It is for the index of what waits, and asks no authorizer.
func (cs *Cases) Unasked(tx domain.Tx, c domain.Case) ([]RelatedPersonView, error) {
	rows, err := care.CircleTable.Rows(tx, c.ID)
	if !slices.ContainsFunc(rows, func(r care.Record[care.RelatedPerson]) bool {
		return !r.Data.Asked.IsZero() && r.Data.Answered.IsZero()
	}) {
		return nil, err
	}
	circle, err := cs.circleOf(tx, c, domain.Indonesian, seesAll)
	return slices.DeleteFunc(circle.People, func(a RelatedPersonView) bool { return !a.Waits }), err
}

// isBarred reports whether an outsider must not be contacted, whatever the person agreed to before.
func (cs *Cases) isBarred(tx domain.Tx, c domain.Case, to Outsider) (bool, error) {
	circle, err := cs.circleOf(tx, c, domain.Indonesian, seesAll)
	return slices.ContainsFunc(circle.People, func(a RelatedPersonView) bool { return a.Barred && namedBy(a.row, to.Key) }), err
}

// countPeople counts the people around the person whom by is shown, and the team with its lead.
func (cs *Cases) countPeople(tx domain.Tx, by domain.Actor, c domain.Case) (n int, _ error) {
	circle, err1 := cs.circleFor(tx, by, c, domain.Indonesian)
	team, err2 := access.ShownTeam(tx, c.ID, cs.now())
	n = len(team)
	if c.Lead != "" {
		n++
	}
	return n + len(slices.DeleteFunc(circle.People, func(a RelatedPersonView) bool { return a.Removed })), cmp.Or(err1, err2)
}

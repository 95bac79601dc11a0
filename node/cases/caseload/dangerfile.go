package caseload

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/platform/access"
)

// A DangerFile holds the signs of danger in all cases of one person, seen from one of them. It is not
// for showing: For says what one reader may know.
type DangerFile struct {
	Case    domain.Case
	Planned time.Time // of the newest safety plan that this balai made in that case

	planner  domain.UserID
	episodes []episodeSigns // that of the case first
	readings []danger.Reading

	// Of a closed case: see NeedsFollowUp.
	continued  bool
	followedUp []string
}

type episodeSigns struct {
	of      domain.Case
	signs   []danger.Sign
	entries []care.Record[danger.Entry]
	sheets  []watchedSheet

	apart   bool          // it is secret, or only a secret case says that it is of this person
	bridges []domain.Case // the secret cases that say so, if it is ordinary
}

// showsTo reports whether somebody who reads some cases may know of e.
func (e episodeSigns) showsTo(reads func(domain.Case) bool) bool {
	return !e.apart || reads(e.of) && (!isOrdinary(e.of) || slices.ContainsFunc(e.bridges, reads))
}

// isOrdinary reports whether what c says of its person may be shown with any other case of theirs.
func isOrdinary(c domain.Case) bool { return (domain.Case{}).Covers(c) }

// DangersOf reads the signs in the file of the person of c. With a Reader, a secret episode is read only for whoever
// may read it, and so is a record that only a secret case has joined.
func DangersOf(tx domain.Tx, c domain.Case, here domain.BalaiCode) (DangerFile, error) {
	p, err := personFileOf(tx, c)
	if err != nil {
		return DangerFile{Case: c}, err
	}
	return p.dangers(tx, c, here)
}

func (p personFile) dangers(tx domain.Tx, c domain.Case, here domain.BalaiCode) (_ DangerFile, err error) {
	file := DangerFile{Case: c}
	for _, one := range p.Cases {
		e := episodeSigns{of: one.Case, apart: one.ID != c.ID && (!one.Known || !isOrdinary(one.Case)), bridges: one.Links}
		opened := true
		if r, asks := tx.(*domain.GuardedTx); asks && e.apart {
			_, opened, err = r.Listed(domain.ReadCase, one.ID)
		}
		if opened {
			err = file.read(p.Rows, e)
		}
		if err != nil {
			return file, err
		}
	}
	for _, s := range file.episodes[0].sheets {
		if at, by := s.madeAt(here); s.isSafetyPlan() && at.After(file.Planned) {
			file.Planned, file.planner = at, by
		}
	}
	if !file.HasSigns() {
		return file, nil
	}
	if c.State == domain.Closed {
		review, err := reviewRowOf(tx, c.ID)
		file.continued, file.followedUp = p.isContinued(), review.FollowedUp
		return file, err
	}
	file.readings, err = dangerReadingsTable.Rows(tx, c.ID)
	return file, err
}

func (d *DangerFile) read(tx domain.Tx, e episodeSigns) error {
	sheets, err1 := watchedSheets(tx, e.of.ID)
	entries, err2 := care.RecordsOf(tx, care.DangersTable, e.of.ID)
	e.signs, e.entries, e.sheets = signsOfSheets(sheets), entries, sheets
	for _, r := range entries {
		if s := r.Data.Raised; s != nil && !slices.ContainsFunc(e.signs, func(has danger.Sign) bool { return has.ID == s.ID }) {
			e.signs = append(e.signs, e.classified(*s))
		}
	}
	d.episodes = append(d.episodes, e)
	return errors.Join(err1, err2)
}

// HasSigns reports whether anybody could see a mark.
func (d DangerFile) HasSigns() bool {
	return slices.ContainsFunc(d.episodes, func(e episodeSigns) bool { return len(e.standing([]episodeSigns{e})) > 0 })
}

// Lean is d without the answers, for whoever keeps it in memory.
func (d DangerFile) Lean() DangerFile {
	d.episodes = clearedCopy(d.episodes, func(e *episodeSigns) { e.sheets = nil })
	return d
}

// standing returns the signs of e that none of some episodes has lowered. An answer that was typed and
// then saved is one sign, and keeps the id by which people already know it.
func (e episodeSigns) standing(among []episodeSigns) (signs []danger.Sign) {
	lowered := map[string]bool{}
	for _, other := range among {
		for _, r := range other.entries {
			if l := r.Data.Lowered; l != nil {
				for _, id := range l.Signs {
					lowered[id] = true
				}
			}
		}
	}
	signs = slices.DeleteFunc(slices.Clone(e.signs), func(s danger.Sign) bool { return lowered[s.ID] })
	for _, saved := range slices.Clone(signs) {
		if i := slices.IndexFunc(signs, func(s danger.Sign) bool { return s.ID == typedID(saved.ID) }); i >= 0 {
			signs[i].Draft = false
			signs = slices.DeleteFunc(signs, func(s danger.Sign) bool { return s.ID == saved.ID })
		}
	}
	return signs
}

// A seenSign is a sign with the case in which it stands.
type seenSign struct {
	danger.Sign
	in    domain.Case
	apart bool // as its episode
}

// signs returns what stands, newest first, for a reader who reads some secret episodes and secret sections.
// What is hidden from them neither raises nor lowers anything.
func (d DangerFile) signs(episode func(domain.Case) bool, section func(domain.Case, domain.ConfidentialityGroup) bool) (list []seenSign) {
	seen := slices.DeleteFunc(slices.Clone(d.episodes), func(e episodeSigns) bool { return !e.showsTo(episode) })
	for _, e := range seen {
		for _, s := range e.standing(seen) {
			if s.Confidentiality != "" && !section(e.of, s.Confidentiality) ||
				slices.ContainsFunc(list, func(has seenSign) bool { return has.ID == s.ID }) {
				continue
			}
			if e.of.ID != d.Case.ID {
				s.Episode = true
				s = s.Bare()
			}
			list = append(list, seenSign{s, e.of, e.apart})
		}
	}
	slices.SortFunc(list, func(a, b seenSign) int { return cmp.Or(b.Since.Compare(a.Since), cmp.Compare(a.ID, b.ID)) })
	return list
}

func plainSigns(list []seenSign) (signs []danger.Sign) {
	for _, s := range list {
		signs = append(signs, s.Sign)
	}
	return signs
}

// Travelling returns the signs that another balai is told of with the case: none of another secret
// episode, and those of a secret section only if the whole case needs that grant.
func (d DangerFile) Travelling() []danger.Sign {
	never := func(domain.Case) bool { return false }
	covered := func(of domain.Case, g domain.ConfidentialityGroup) bool {
		return of.ID == d.Case.ID && of.Covers(domain.Case{Confidentiality: []domain.ConfidentialityGroup{g}})
	}
	return clearedCopy(plainSigns(d.signs(never, covered)), func(s *danger.Sign) { *s = s.Bare() })
}

// reaches are the rights by which somebody may know of a mark, the widest first.
var reaches = []domain.Action{domain.ReadCase, access.Assist, domain.Entrust, domain.PrepareAnswer}

// OnlyWatches reports whether a right shows no more of a marked person than initials, bed and what is feared.
func OnlyWatches(act domain.Action) bool {
	return act == domain.Entrust || act == domain.PrepareAnswer
}

// reachesMark narrows the rights that show no file. Whoever is on duty must act at night for people whose
// files they do not read, and so must each supervisor while a case is in no unit. Neither learns anything
// of a secret case.
func reachesMark(act domain.Action, by domain.Actor, c domain.Case) bool {
	if act == domain.PrepareAnswer && (c.Unit != "" || !slices.Contains(by.Roles, domain.Supervisor)) {
		return false
	}
	return !OnlyWatches(act) || isOrdinary(c)
}

// Reach returns the right by which somebody may know of the mark of c, or "".
func Reach(tx domain.Tx, authorizer domain.Authorizer, by domain.Actor, c domain.Case) domain.Action {
	by = withStepUp(withoutToken(by))
	act, _ := domain.First(reaches, func(act domain.Action) bool {
		return reachesMark(act, by, c) && authorizer.Check(tx, by, act, &c) == nil
	})
	return act
}

func (d DangerFile) seenBy(tx domain.Tx, authorizer Authorizer, by domain.Actor) []seenSign {
	reach := Reach(tx, authorizer, by, d.Case)
	if reach == "" {
		return nil
	}
	by = withoutToken(by)
	by.ForCare = reach == access.Assist // a suspension that closes the file must hide no danger that stands in it
	reads := func(c domain.Case) bool { return authorizer.Check(tx, by, domain.ReadCase, &c) == nil }
	list := d.signs(reads, func(c domain.Case, g domain.ConfidentialityGroup) bool {
		return reads(c) && authorizer.MaySee(tx, by, c, domain.Secret, g) == nil
	})
	if reach != domain.ReadCase {
		list = clearedCopy(list, func(s *seenSign) { s.Sheet, s.Section, s.Incident = "", "", "" })
	}
	return list
}

// For returns the mark as by may know it, without who was told. The caller asks a token for its scope.
// Nothing asks for somebody who has died, or whose case was handed over.
func (d DangerFile) For(tx domain.Tx, authorizer Authorizer, by domain.Actor) (m danger.Mark) {
	if d.Case.State == domain.Closed {
		return danger.Mark{Signs: plainSigns(d.toFollowUp(tx, authorizer, by))}
	}
	if isOver(d.Case) || !d.HasSigns() {
		return m
	}
	if m.Signs = plainSigns(d.seenBy(tx, authorizer, by)); m.Stands() && d.plannedFor(m.Signs...) {
		m.Planned = d.Planned
	}
	return m
}

// planRow is the row of DangerReadings that has no user: the signs that stood when a safety plan was made.
// The time of a sign cannot tell that, because an old one may reach the case late.
const planRow = "plan"

func (d DangerFile) readingOf(user domain.UserID) danger.Reading {
	reading, _ := domain.First(d.readings, func(r danger.Reading) bool { return r.User == user })
	return reading
}

func (d DangerFile) plannedFor(signs ...danger.Sign) bool {
	stood := d.readingOf("").Signs
	return !d.Planned.IsZero() && !slices.ContainsFunc(signs, func(s danger.Sign) bool { return stood[s.ID].IsZero() })
}

// NotePlanned keeps which signs stand, if what was just written on a sheet has made a safety plan.
func (f *caseTx) NotePlanned(s forms.FormInstance) error {
	form, err := forms.OfCase(f.tx, f.c.ID, s.Form)
	if err != nil || form.Code != forms.SafetyPlan {
		return err
	}
	file, err := DangersOf(f.tx, f.c, f.cfg.Balai)
	if err != nil || file.Planned.Before(f.now) || !file.HasSigns() {
		return err
	}
	stood := danger.Reading{Signs: map[string]time.Time{}}
	for _, e := range file.episodes {
		for _, sign := range e.signs {
			stood.Signs[sign.ID] = f.now
		}
	}
	maps.Copy(stood.Signs, file.readingOf("").Signs)
	return put(f.tx, dangerReadingsTable, f.c.ID, planRow, stood)
}

func isOver(c domain.Case) bool { return hasEnded(c) || c.Died != "" }

// KnownTo returns since when a user knows all of some signs; zero: not yet. Whoever wrote one knows it, and
// so does whoever has seen to its incident or made the safety plan since.
func (d DangerFile) KnownTo(user domain.UserID, signs []danger.Sign) (since time.Time) {
	reading := d.readingOf(user)
	for _, s := range signs {
		at := reading.Signs[s.ID]
		switch handling, _ := handlingOf(d.episodes[0].entries, s.Incident); {
		case s.By == user:
			at = s.Since
		case !at.IsZero():
		case handling.By == user:
			at = handling.Written
		case d.planner == user && d.plannedFor(s):
			at = d.Planned
		}
		if at.IsZero() {
			return time.Time{}
		}
		if at.After(since) {
			since = at
		}
	}
	return since
}

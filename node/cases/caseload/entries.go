package caseload

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

// A FileEntry is one thing in a case file that can be marked as entered in error.
type FileEntry struct {
	ID      string            `json:"id" doc:"For a note, a document or a record: its own id"`
	Kind    table.Name        `json:"kind" doc:"Its table, such as documents, notes, persons (a claim), allergies or form answers"`
	Claim   domain.DetailKind `json:"claim,omitempty"`
	Text    string            `json:"text,omitempty" doc:"Enough to recognise it; absent after a handover"`
	Written time.Time         `json:"written"`
	By      domain.UserID     `json:"by,omitempty"`
	Balai   domain.BalaiCode  `json:"balai,omitempty"`
	Movable bool              `json:"movable,omitempty" doc:"It can be moved to the right case"`
	InOffer bool              `json:"inOffer,omitempty" doc:"Marking it withdraws the offer of the case, unless that is accepted"`

	Change         ChangeKind    `json:"change,omitempty" doc:"Of a change: edit, absence, return, bed, stay end, approval, goal result, task done, withdrawal, refusal, ban, closure, reopening or death"`
	Of             table.Name    `json:"of,omitempty" doc:"The kind that it is about: of a change, its record; of a note or a risk entry, an incident"`
	Changed        bool          `json:"changed,omitempty" doc:"A record that was changed later. Marking it takes out all of it, not the change"`
	EarlierUnknown bool          `json:"earlierUnknown,omitempty" doc:"What the change replaced is not kept, so it cannot come back"`
	NeedsSecond    bool          `json:"needsSecond,omitempty" doc:"Two people must mark it, one of them a supervisor or the head"`
	AskedBy        domain.UserID `json:"askedBy,omitempty" doc:"The first of the two"`
	Asked          time.Time     `json:"asked,omitzero" doc:"When the first of the two asked"`
	Obstacle       string        `json:"obstacle,omitempty" doc:"Why it cannot be taken back now. Only if you ask for one entry"`
	First          string        `json:"first,omitempty" doc:"The entry that must be taken back first. Only if you ask for one entry"`

	FirstEntry      *EntryOutline `json:"firstEntry,omitempty" doc:"What first is, and who wrote it"`
	MayRetractFirst bool          `json:"mayRetractFirst,omitempty" doc:"Otherwise ask its author or a supervisor"`

	Along           []EntryOutline `json:"along,omitempty" doc:"The other entries that go with it. Only if you ask for one entry"`
	Doses           []EntryDose    `json:"doses,omitempty" doc:"All doses that go with it. Of a medicine only if you ask for one entry"`
	MayCorrectDoses bool           `json:"mayCorrectDoses,omitempty" doc:"You may undo one dose alone, with writeDose and the outcome slip"`

	Medicine *care.Medicine `json:"-"` // Text has it in Indonesian, and a page writes it in the reader's language

	kept       KeptChange
	rows       []revocation.RowRef // its own first
	handoff    domain.HandoffID
	hasOthers  bool // a colleague's work would go with it
	visibility visibility
}

// visibility says who among the readers of a case may see an entry.
type visibility struct {
	Specific bool                          `json:"specific,omitempty"`
	Groups   []domain.ConfidentialityGroup `json:"groups,omitempty"`
}

func (v *visibility) needs(groups ...domain.ConfidentialityGroup) {
	v.Specific = true
	v.Groups = union(v.Groups, slices.DeleteFunc(slices.Clone(groups), func(g domain.ConfidentialityGroup) bool { return g == "" }))
}

// rowStamp has the fields in which the rows of a case file say who wrote them.
type rowStamp struct {
	Written time.Time        `json:"written"`
	Created time.Time        `json:"created"`
	At      time.Time        `json:"at"`
	By      domain.UserID    `json:"by"`
	Balai   domain.BalaiCode `json:"balai"`
	Handoff domain.HandoffID `json:"handoff"`
}

func (s rowStamp) time() time.Time { return cmp.Or(s.Written, s.Created, s.At) }

func (s rowStamp) entry(row revocation.RowRef) FileEntry {
	return FileEntry{
		ID: row.Key, Kind: row.Table, Written: s.time(), By: s.By, Balai: s.Balai, rows: []revocation.RowRef{row}, handoff: s.Handoff,
	}
}

// An entryKind says how the rows of one table are listed, taken out and put back.
// A nil function does the plain thing, so a new table of records needs no entryKind.
type entryKind struct {
	title   string // in Indonesian
	list    func(*caseTx) ([]FileEntry, error)
	takeOut func(r *removal, key string) error
	putBack func(*caseTx, heldRow) error
}

func entryKindOf(t table.Name) entryKind {
	switch t {
	case table.Persons:
		return entryKind{"Identitas", claimEntries, (*removal).claim, (*caseTx).putClaimBack}
	case table.Notes:
		return entryKind{"Catatan", noteEntries, (*removal).note, nil}
	case table.Documents:
		return entryKind{"Dokumen", documentEntries, nil, nil}
	case table.Consents:
		return entryKind{"Persetujuan", consentEntries, (*removal).consent, nil}
	case table.Steps:
		return entryKind{"Keterangan di riwayat", stepEntries, (*removal).stepWords, (*caseTx).putStepBack}
	case table.Letters:
		return entryKind{"Surat", letterEntries, (*removal).letter, nil}
	case table.FormSheets:
		return entryKind{"Formulir", sheetEntries, (*removal).sheet, nil}
	case table.FormAnswers:
		return entryKind{"Bagian formulir", answerEntries, (*removal).answer, nil}
	case table.Medicines:
		return entryKind{list: medicineEntries, takeOut: (*removal).medicine}
	case table.Rounds:
		return entryKind{list: roundEntries, putBack: (*caseTx).putDosesBack}
	case table.Circle:
		return entryKind{list: circleEntries, takeOut: (*removal).someone}
	case table.Stays:
		return entryKind{takeOut: (*removal).stay, putBack: (*caseTx).putStayBack}
	case table.CareIncidents:
		return entryKind{takeOut: (*removal).registeredIncident}
	case table.Changes:
		return entryKind{"Perubahan", (*caseTx).changeEntries, (*removal).change, (*caseTx).putChangeBack}
	case table.Services:
		return entryKind{putBack: putServiceBack}
	case table.Provisions:
		return entryKind{putBack: (*caseTx).putProvisionBack}
	}
	return entryKind{}
}

// EntryTitle is what the file, which is Indonesian, calls an entry of a table. It is empty if the table has no entries.
func EntryTitle(t table.Name) string { return cmp.Or(entryKindOf(t).title, care.KindOf(t).Title) }

// EntryTables are the tables of a case file whose rows can be marked as entered in error.
func EntryTables() (names []table.Name) {
	for _, t := range table.All() {
		if (t.Travels() || t.Name == table.Changes) && EntryTitle(t.Name) != "" {
			names = append(names, t.Name)
		}
	}
	return names
}

// entriesOf lists the rows of a table for which describe returns true.
func entriesOf[T any](f *caseTx, t stored.Table[T], describe func(T, *FileEntry) bool) (list []FileEntry, err error) {
	err = stored.JSON(t.Name).Each(f.tx, f.c.ID, "", func(id string, text json.RawMessage) error {
		var row T
		var stamp rowStamp
		if err := errors.Join(json.Unmarshal(text, &row), json.Unmarshal(text, &stamp)); err != nil {
			return err
		}
		entry := stamp.entry(revocation.RefOf(t.Name, id))
		if describe(row, &entry) {
			list = append(list, entry)
		}
		return nil
	})
	return list, err
}

func (f *caseTx) listEntries(t table.Name) ([]FileEntry, error) {
	if list := entryKindOf(t).list; list != nil {
		return list(f)
	}
	return recordEntries(f, t)
}

// entries lists what the case has in some tables, whoever asks.
func (f *caseTx) entries(tables ...table.Name) (all []FileEntry, err error) {
	var transfer HandoffLink
	if f.c.State == domain.OnOffer {
		if transfer, err = f.linkOf(f.c.Handoff); err != nil {
			return nil, err
		}
	}
	for _, t := range tables {
		some, err := f.listEntries(t)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	if err := (versions{f}).annotate(all); err != nil {
		return nil, err
	}
	for i, e := range all {
		isAddendum := e.handoff == f.c.Handoff && !e.Written.Before(transfer.At)
		hasWords := e.Kind != table.Changes || e.Change == ChangeEdit // else the earlier version simply follows the file
		all[i].InOffer = f.c.State == domain.OnOffer && !isAddendum && hasWords
		all[i].Text = excerpt(e.Text)
		if f.c.State == domain.HandedOver {
			all[i].Text, all[i].Movable = "", false
			all[i].Medicine, all[i].Doses = nil, nil
		}
	}
	return all, nil
}

func excerpt(text string) string {
	letters := []rune(domain.Visible(text))
	if len(letters) > messageExcerpt {
		return string(letters[:messageExcerpt-1]) + "…"
	}
	return string(letters)
}

// An entryUser is somebody at work on the entries of one case.
type entryUser struct {
	*caseTx
	actor      domain.Actor
	supervises bool
	reads      bool // the case, or did until it was handed over; else they know only their own entries
}

// The permissions that open the entries of a case. The first gives the refusal.
var (
	actsToListEntries = []domain.Action{domain.ReadCase, domain.FollowUp, access.Assist}
	actsToRetract     = []domain.Action{domain.AddToCase, domain.Assign, access.Assist}
	actsToMoveInto    = []domain.Action{domain.AddToCase, access.Assist}
)

func (cs *Cases) openEntries(r *domain.GuardedTx, by domain.Actor, id domain.CaseID, acts []domain.Action) (entryUser, error) {
	chosen := acts[0]
	for _, act := range acts {
		c, allowed, err := r.Listed(act, id)
		if err != nil {
			return entryUser{}, err
		}
		if allowed && (act != access.Assist || !hasEnded(c)) {
			chosen = act
			break
		}
	}
	if r.Line.Case == "" {
		r.Line.Act = string(chosen)
	}
	c, err := r.Case(chosen, id)
	if err != nil {
		return entryUser{}, err
	}
	supervises := cs.authorizer.Check(r, withoutToken(by), domain.Assign, &c) == nil
	return entryUser{cs.caseIn(r, c, by.User), by, supervises, chosen != access.Assist}, nil
}

func (u entryUser) isAuthor(by domain.UserID, balai domain.BalaiCode) bool {
	return by == u.actor.User && balai == u.cfg.Balai
}

func (u entryUser) sees(v visibility) bool {
	lacks := func(group domain.ConfidentialityGroup) bool {
		return u.authorizer.MaySee(u.tx, u.actor, u.c, domain.Secret, group) != nil
	}
	return u.reads && (!v.Specific || !lacks("")) && !slices.ContainsFunc(v.Groups, lacks)
}

var errNoEntry = domain.NotFound.Because("there is no such record")

func (u entryUser) mayRetract(e FileEntry) error {
	isOwn := u.isAuthor(e.By, e.Balai) && !e.hasOthers
	switch {
	case e.isOfCase():
		return u.authorizer.Check(u.tx, withoutToken(u.actor), domain.WriteCase, &u.c)
	case isOwn:
		return nil
	case !u.sees(e.visibility):
		return errNoEntry
	case !u.supervises:
		return domain.Forbidden.Because("a colleague wrote all or part of this; ask the supervisor to mark it as entered in error")
	case e.Balai != u.cfg.Balai && (u.c.State == domain.HandedOver || u.c.State == domain.Arriving):
		return domain.Conflict.Because("another balai wrote this; ask the balai that is responsible for the case")
	}
	return nil
}

// An EntryQuery asks for a page of entries.
type EntryQuery struct {
	Kind   table.Name // "": all
	ID     string     // "": all
	Cursor string
	Limit  int

	About []table.Name // only these kinds, and the changes of such records; nil: all
	Since time.Time    // only what was written since
}

func (q EntryQuery) fits(e FileEntry) bool {
	isAbout := q.About == nil || slices.Contains(q.About, cmp.Or(e.Of, e.Kind))
	isNamed := q.ID == "" || e.ID == q.ID
	return isAbout && isNamed && !e.LastWritten().Before(q.Since)
}

// Entries returns the entries of a case that by may mark as entered in error, newest first.
// The error is Invalid, NotFound or Forbidden.
func (cs *Cases) Entries(ctx context.Context, by domain.Actor, id domain.CaseID, q EntryQuery) (domain.Page[FileEntry], error) {
	tables := EntryTables()
	if q.Kind != "" {
		var faults domain.Checker
		faults.OneOf("kind", string(q.Kind), domain.StringsOf(tables...)...)
		if len(faults) > 0 {
			return domain.Page[FileEntry]{}, domain.JoinFieldErrors(faults...)
		}
		tables = []table.Name{q.Kind}
	}
	if q.About != nil {
		tables = slices.DeleteFunc(tables, func(t table.Name) bool { return t != table.Changes && !slices.Contains(q.About, t) })
	}
	key := func(e FileEntry) paging.Key { return newestFirst(e.LastWritten(), e.ID+string(e.Kind)) }
	return pageOf(q.Cursor, q.Limit, key, func() (list []FileEntry, err error) {
		err = cs.cfg.ForReading().ReadVia(ctx, by, domain.ReadCase, ofEntries, func(r *domain.GuardedTx) error {
			u, err := cs.openEntries(r, by, id, actsToListEntries)
			if err != nil {
				return err
			}
			list, err = u.retractable(tables, q)
			return err
		})
		if err != nil {
			return nil, err
		}
		if q.ID == "" || len(list) == 0 {
			return list, nil
		}
		return list, cs.previewRetraction(ctx, by, id, &list[0])
	})
}

// retractable lists the entries that fit q and that the user may retract. Of a single one it also says what stands in the way.
func (u entryUser) retractable(tables []table.Name, q EntryQuery) ([]FileEntry, error) {
	list, err := u.entries(tables...)
	if err != nil {
		return nil, err
	}
	list = slices.DeleteFunc(list, func(e FileEntry) bool {
		return !q.fits(e) || u.mayRetract(e) != nil || u.checkLetterIsVoid(e) != nil
	})
	if q.ID == "" || len(list) == 0 {
		return list, nil
	}
	if err := (versions{u.caseTx}).noteObstacle(&list[0]); err != nil {
		return nil, err
	}
	return list, u.describeFirst(&list[0])
}

package exchange

import (
	"cmp"
	"errors"
	"hash/maphash"
	"slices"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// What the dry run found about a row whose person is known. The words are stored.
const (
	knownUnchanged   = "unchanged"
	knownWithNews    = "news"
	knownNotCompared = "not compared"
	knownAgain       = "again"
)

// A RowNews is something that a row says and its case lacks.
type RowNews struct {
	Kind caseload.FactKind `json:"kind" doc:"danger, allergy, death, secret or other. All but the last give a task for today"`
	Text string            `json:"text"`
}

// knownPeople compares rows with the cases of their people, and with the earlier rows of the file.
type knownPeople struct {
	svc     *Service
	readers []casework.Actor // all who see the result without a check of their own
	rows    map[int]*firstRow
	seed    maphash.Seed
}

// A firstRow is one that will open a case.
type firstRow struct {
	name  string
	stays []stay   // also of the further rows that will
	lines []uint64 // hashes of what they say
}

func newKnownPeople(svc *Service, tx casework.Tx, by casework.Actor, u Upload) (knownPeople, error) {
	k := knownPeople{svc: svc, readers: []casework.Actor{by}, rows: map[int]*firstRow{}, seed: maphash.MakeSeed()}
	if u.By == by.User {
		return k, nil
	}
	user, err := stored.Row[casework.User](tx, table.Users, casework.NodeOwner, u.By)
	if err != nil {
		return k, err
	}
	grants, err := access.GroupsGranted(tx, u.By, svc.now())
	k.readers = append(k.readers, casework.Actor{User: u.By, Roles: user.Roles, Unit: user.Unit, Grants: grants, StepUp: true})
	return k, err
}

// compare notes in r what will happen to a row of a known person. Another stay makes the row good.
func (k knownPeople) compare(tx casework.Tx, read *rowReader, r *ImportRow, matches []caseload.Match) error {
	episodes, err := episodesOf(tx, read.person(), matches)
	if err != nil {
		return err
	}
	name := foldKey(read.person().Value(casework.ClaimName))
	first := k.rows[r.Same]
	if first != nil && first.name != name { // siblings may share a NIK
		first = nil
	}
	isApart := first == nil || !slices.ContainsFunc(first.stays, func(s stay) bool { return !s.isApartFrom(read.stayOf()) })
	switch {
	case len(episodes) > 0:
		err = k.compareWithCases(tx, read, r, episodes, isApart)
	case first != nil && isApart && len(matches) == 0:
		r.Known, r.FirstRow = knownAgain, r.Same
	case first != nil:
		r.setNews(slices.DeleteFunc(read.factsOf(), func(f caseload.LegacyFact) bool { return slices.Contains(first.lines, k.hash(f)) }))
	}
	if r.Known == knownAgain {
		r.State, r.Same, read.column = RowGood, 0, -1
		read.doubt("is another stay of a known person, and becomes a case of its own")
	}
	if first == nil && r.State == RowGood {
		first = &firstRow{name: name}
		k.rows[r.No] = first
	}
	k.remember(first, read, r.State == RowGood)
	return err
}

func (k knownPeople) hash(f caseload.LegacyFact) uint64 { return maphash.String(k.seed, f.Line()) }

func (k knownPeople) remember(first *firstRow, read *rowReader, opensCase bool) {
	if first == nil {
		return
	}
	if opensCase {
		first.stays = append(first.stays, read.stayOf())
	}
	for _, f := range read.factsOf() {
		first.lines = append(first.lines, k.hash(f))
	}
}

func (k knownPeople) compareWithCases(tx casework.Tx, read *rowReader, r *ImportRow, episodes []casework.Case, isApartInFile bool) error {
	own, overlaps := episodeOfRow(episodes, read.stayOf(), k.svc.cfg.Zone)
	switch {
	case own.State == casework.HandedOver && (overlaps || !k.mayOpen(tx, episodes)):
	case !k.mayOpen(tx, episodes):
		r.Known, r.For = knownNotCompared, episodes[len(episodes)-1].ID
	case !overlaps && isApartInFile:
		r.Known, r.For = knownAgain, own.ID
	default:
		news, err := caseload.LegacyNews(tx, own.ID, read.factsOf())
		r.For = own.ID
		r.setNews(news)
		return err
	}
	return nil
}

func (k knownPeople) mayOpen(tx casework.Tx, episodes []casework.Case) bool {
	gate := k.svc.cfg.Gate
	for _, by := range k.readers {
		isClosed := func(c casework.Case) bool {
			return gate.Check(tx, by, casework.ReadCase, &c) != nil || (access.Gate{}).MaySee(tx, by, c, casework.Specific, "") != nil
		}
		if slices.ContainsFunc(episodes, isClosed) {
			return false
		}
	}
	return true
}

func (r *ImportRow) setNews(news []caseload.LegacyFact) {
	r.Known, r.News = knownUnchanged, nil
	for _, f := range news {
		r.Known, r.News = knownWithNews, append(r.News, RowNews{f.Kind, f.Line()})
	}
}

// episodeOfRow returns the latest case whose time meets the row's, or else the latest of all.
func episodeOfRow(episodes []casework.Case, row stay, zone *time.Location) (_ casework.Case, overlaps bool) {
	for _, c := range slices.Backward(episodes) {
		s := stay{from: casework.DayOf(c.Opened.In(zone)), died: c.Died != "" || c.Reason == reasonDied}
		if c.State == casework.Closed {
			s.until = casework.DayOf(c.Ended.In(zone))
		}
		if !s.isApartFrom(row) {
			return c, true
		}
	}
	return episodes[len(episodes)-1], false
}

// episodesOf returns the matching cases, oldest first, if they are surely of the row's person and of one record.
// Words in the file of a namesake would be a leak.
func episodesOf(tx casework.Tx, row casework.Person, matches []caseload.Match) (episodes []casework.Case, _ error) {
	for _, m := range matches {
		c, err := casework.CaseOf(tx, m.Case)
		if err != nil {
			return nil, err
		}
		p, err := casework.PersonOf(tx, c)
		if err != nil {
			return nil, err
		}
		if isSamePerson(row, p, m) {
			episodes = append(episodes, c)
		}
	}
	if slices.ContainsFunc(episodes, func(c casework.Case) bool { return c.Person != episodes[0].Person }) {
		episodes = slices.DeleteFunc(episodes, func(c casework.Case) bool { return !c.InCare() })
		if len(episodes) != 1 {
			return nil, nil
		}
	}
	slices.SortFunc(episodes, func(a, b casework.Case) int { return a.Opened.Compare(b.Opened) })
	return episodes, nil
}

func isSamePerson(row, known casework.Person, m caseload.Match) bool {
	name := foldKey(row.Value(casework.ClaimName))
	if m.Strong && slices.Contains(m.Reasons, "nik") {
		return name == "" || slices.Contains(m.Reasons, "name")
	}
	differs := func(kind casework.ClaimKind) bool {
		a, _ := row.Current(kind)
		b, _ := known.Current(kind)
		isEstimate := a.Standing == casework.Estimated || b.Standing == casework.Estimated
		return a.Value != "" && b.Value != "" && !isEstimate && foldKey(a.Value) != foldKey(b.Value)
	}
	telling := []casework.ClaimKind{casework.ClaimNIK, casework.ClaimBorn, casework.ClaimSex, casework.ClaimMother}
	return name != "" && name == foldKey(known.Value(casework.ClaimName)) && !slices.ContainsFunc(telling, differs)
}

// caseOfKnown returns the case that the dry run has matched with a row, or that an earlier row has opened since.
func caseOfKnown(tx casework.Tx, id ImportID, r ImportRow) (casework.CaseID, error) {
	first := cmp.Or(r.FirstRow, r.Same)
	if r.For != "" || first == 0 {
		return r.For, nil
	}
	row, err := stored.Row[ImportRow](tx, table.ImportRows, id, rowID(first))
	return row.Case, err
}

// passOnNews does for a held row what the dry run has said. It compares again, because the case may have changed since.
func (svc *Service) passOnNews(tx casework.Tx, by casework.Actor, read *rowReader, r *ImportRow) error {
	id, err := caseOfKnown(tx, read.ID, *r)
	if err != nil {
		return err
	}
	if id == "" {
		return casework.NotFound.Because("there is no such case")
	}
	news, err := caseload.LegacyNews(tx, id, read.factsOf())
	if err != nil {
		return err
	}
	if r.Known != knownNotCompared {
		r.setNews(news)
	}
	if len(news) == 0 {
		return nil
	}
	if id, err = caseInCare(tx, id); err != nil {
		return err
	}
	return svc.cfg.Cases.PassOnNews(tx, by, id, read.RowName(r.No), news)
}

// caseInCare returns the episode of a case's person that is open, or else that case.
func caseInCare(tx casework.Tx, id casework.CaseID) (casework.CaseID, error) {
	c, err := casework.CaseOf(tx, id)
	if err != nil || c.InCare() {
		return id, err
	}
	episodes, err := casework.EpisodesWithSecret(tx, c)
	for _, e := range episodes {
		if e.Case.InCare() && e.Case.Covers(c) && c.Covers(e.Case) {
			return e.Case.ID, nil
		}
	}
	return id, err
}

// holdRow passes on the news of a row that is not imported, or else says that nobody was told.
func (svc *Service) holdRow(tx casework.Tx, by casework.Actor, u *Upload, read *rowReader, r ImportRow) error {
	u.count(r, -1)
	if r.mayHaveNews() {
		err := svc.passOnNews(tx, by, read, &r)
		if isRefusal(err) || errors.Is(err, casework.Frozen) {
			r.Known, r.News, r.Doubts = "", nil, read.doubts
		} else if err != nil {
			return err
		}
	}
	r.withdrawPromises()
	u.count(r, 1)
	return putRow(tx, u.ID, r)
}

func (r ImportRow) mayHaveNews() bool { return r.Known == knownWithNews || r.Known == knownNotCompared }

// newsFindings say what a row of a known person has, and what follows from it.
func (r ImportRow) newsFindings(l casework.Language) (out []string) {
	for _, n := range r.News {
		out = append(out, casework.Label{ID: "baru, ", EN: "new, "}.In(l)+n.Text)
	}
	isUrgent := slices.ContainsFunc(r.News, func(n RowNews) bool { return n.Kind != caseload.FactOther })
	outcome := map[string]casework.Label{
		knownUnchanged: {ID: "sudah terdaftar, dan tidak ada yang baru", EN: "is registered, and has nothing new"},
		knownWithNews:  {ID: "sudah terdaftar; pekerja sosialnya mendapat tugas", EN: "is registered; the case's worker gets a task"},
		knownNotCompared: {
			ID: "sudah terdaftar di kasus yang tidak boleh Anda buka; pekerja sosialnya mendapat tugas bila ada yang baru",
			EN: "is registered in a case that you may not open; its worker gets a task if anything is new",
		},
	}[r.Known].In(l)
	if isUrgent {
		outcome += casework.Label{ID: " untuk hari ini", EN: " for today"}.In(l)
	}
	return append(out, outcome)
}

// hasKnownCase is false for a row that only repeats an earlier one.
func (r ImportRow) hasKnownCase() bool {
	return r.Known != "" && r.For != "" || r.Known == knownWithNews
}

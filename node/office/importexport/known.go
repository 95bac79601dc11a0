package importexport

import (
	"hash/maphash"
	"slices"

	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
	"serasi/node/office/importexport/rowmatch"
	"serasi/node/platform/access"
)

// What the dry run found about a row whose person is known. The words are stored.
const (
	knownUnchanged   = "unchanged"
	knownWithNews    = "news"
	knownNotCompared = "not compared"
	knownAgain       = "again"
	knownHandedOver  = "handed over"
	knownGone        = "gone"
	knownHidden      = "hidden" // readers get knownNotCompared in its place
)

// A RowNews is something that a row says and its case lacks.
type RowNews struct {
	Kind registerimport.FactKind `json:"kind" doc:"danger, allergy, medicine, death, leaving, secret or other. All but the last give a task"`
	Text string                  `json:"text"`
}

// knownPeople says in the dry run what will happen to the rows of people.
type knownPeople struct {
	*comparison
	svc    *Service
	by     domain.Actor
	lines  map[int][]uint64 // of a row that later ones repeat: hashes of what they all say
	seed   maphash.Seed
	urgent map[int]bool // unclear rows with a danger or an allergy
}

func newKnownPeople(svc *Service, c *comparison, by domain.Actor) knownPeople {
	k := knownPeople{comparison: c, svc: svc, by: by, lines: map[int][]uint64{}, seed: maphash.MakeSeed(), urgent: map[int]bool{}}
	for _, result := range c.visible {
		k.lines[result.Row] = nil
	}
	return k
}

// follow sets all that the verdict alone decides.
func (r *ImportRow) follow(result rowmatch.Result) {
	r.State, r.Known, r.News = RowDouble, "", nil
	r.For, r.Same, r.FirstRow = result.Case, 0, 0
	r.Twins = casesAmong(result.Candidates)
	if r.For != "" && !slices.Contains(r.Twins, r.For) {
		r.Twins = append(r.Twins, r.For)
	}
	switch result.Verdict {
	case rowmatch.New:
		r.State = RowGood
	case rowmatch.Again:
		r.State, r.Known, r.FirstRow = RowGood, knownAgain, result.Row
	case rowmatch.Known:
		r.Same = result.Row
	case rowmatch.Unclear:
		r.Same = result.Candidates[0].Row
	}
}

func casesAmong(targets []rowmatch.Target) (ids []domain.CaseID) {
	for _, t := range targets {
		if t.Case != "" {
			ids = append(ids, t.Case)
		}
	}
	return ids
}

func (k knownPeople) check(tx domain.Tx, read *rowReader, r *ImportRow) error {
	if hidden := k.formerlyOrdinary[r.No]; hidden != "" {
		r.followHidden(hidden)
		return nil
	}
	result := k.visible[r.No]
	r.follow(result)
	if _, isRepeated := k.lines[r.No]; isRepeated {
		k.newsBeside(r.No, read)
	}
	switch {
	case result.Verdict == rowmatch.Again:
		read.column = -1
		read.doubt("is another stay of a known person, and becomes a case of its own")
	case result.Verdict == rowmatch.Unclear:
		read.markUntoldAllergy()
		k.urgent[r.No] = slices.ContainsFunc(read.doubts, func(d CellFault) bool { return isAboutDanger(d) || isAboutAllergy(d) })
	case result.Row != 0:
		r.setNews(k.newsBeside(result.Row, read))
	case result.Case != "":
		return unlessRefused(k.compareWithCase(tx, read, r, result.Exported))
	}
	return nil
}

// newsBeside returns what a row adds to an earlier one and its repetitions.
func (k knownPeople) newsBeside(first int, read *rowReader) (news []registerimport.Fact) {
	for _, f := range read.factsOf(false) {
		if line := maphash.String(k.seed, f.Line()); !slices.Contains(k.lines[first], line) {
			k.lines[first], news = append(k.lines[first], line), append(news, f)
		}
	}
	return news
}

func (k knownPeople) compareWithCase(tx domain.Tx, read *rowReader, r *ImportRow, isExported bool) error {
	c, err := domain.CaseOf(tx, r.For)
	switch {
	case err != nil:
		return err
	case c.State == domain.HandedOver:
		r.Known = knownHandedOver
		return nil
	case !k.svc.showsNews(tx, k.by, read.Upload, c.ID):
		r.Known = knownNotCompared
		return nil
	}
	news, err := k.svc.cfg.Cases.RegisterImport().News(tx, c.ID, read.factsOf(isExported))
	r.setNews(news)
	return err
}

// showsNews reports whether all who see the result without a check of their own may open what a row is compared with.
func (svc *Service) showsNews(tx domain.Tx, by domain.Actor, u Upload, id domain.CaseID) bool {
	readers := []domain.Actor{by}
	if by.User != u.By {
		uploader, err := svc.uploaderOf(tx, u)
		if err != nil {
			return false
		}
		readers = append(readers, uploader)
	}
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return false
	}
	episodes, err := domain.EpisodesIncludingConfidential(tx, c)
	for _, e := range episodes {
		isClosedTo := func(reader domain.Actor) bool {
			return svc.cfg.Authorizer.Check(tx, reader, domain.ReadCase, &e.Case) != nil ||
				(access.Authorizer{}).MaySee(tx, reader, e.Case, domain.Specific, "") != nil
		}
		isCompared := e.Case.ID == id || !e.Case.NeedsGrant()
		if isCompared && slices.ContainsFunc(readers, isClosedTo) {
			return false
		}
	}
	return err == nil
}

func (r *ImportRow) setNews(news []registerimport.Fact) {
	r.Known, r.News = knownUnchanged, nil
	for _, f := range news {
		r.Known, r.News = knownWithNews, append(r.News, RowNews{f.Kind, f.Line()})
	}
}

var knownOutcomes = map[string]domain.Label{
	knownUnchanged: {ID: "sudah terdaftar, dan tidak ada yang baru", EN: "is registered, and has nothing new"},
	knownWithNews:  {ID: "sudah terdaftar; kasusnya mendapat catatan", EN: "is registered; the case gets a note"},
	knownNotCompared: {
		ID: "sudah terdaftar di kasus yang tidak boleh Anda buka; hal baru diteruskan ke kasus itu",
		EN: "is registered in a case that you may not open; anything new is passed on to it",
	},
	knownHandedOver: {ID: "sudah diserahkan ke balai lain; tidak ada yang diteruskan", EN: "was handed over; nothing is passed on"},
	knownGone: {
		ID: "tidak diteruskan, karena kasusnya berubah sejak pemeriksaan atau belum dibuka; unggah baris ini lagi",
		EN: "was not passed on, because its case has changed since the check or was not opened; upload this row again",
	},
}

// newsFindings say what a row of a known person has, and what follows from it.
func (r ImportRow) newsFindings(l domain.Language) (out []string) {
	for _, n := range r.News {
		out = append(out, domain.Label{ID: "baru, ", EN: "new, "}.In(l)+n.Text)
	}
	outcome := knownOutcomes[r.Known]
	if slices.ContainsFunc(r.News, func(n RowNews) bool { return n.Kind != registerimport.FactOther }) {
		outcome.ID = "sudah terdaftar; pekerja sosialnya mendapat tugas untuk hari ini"
		outcome.EN = "is registered; the case's worker gets a task for today"
	}
	return append(out, outcome.In(l))
}

// hasKnownCase is false for a row that only repeats an earlier one.
func (r ImportRow) hasKnownCase() bool {
	onlyRepeats := r.For == "" && r.Known == knownUnchanged
	return r.Known != "" && !onlyRepeats
}

// isPassedOn reports whether the case hears of what a held row says.
func (r ImportRow) isPassedOn() bool {
	return slices.Contains([]string{knownUnchanged, knownWithNews, knownNotCompared, knownHidden}, r.Known)
}

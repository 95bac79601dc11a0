package web

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/letter"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) letterRoutes() {
	s.page("GET /surat", (*visit).lettersPage, "listLetters", casework.Find)
	s.page("POST /surat", (*visit).beginLetter, "beginLetter", casework.PrepareOffer, casework.PrepareAnswer)
	s.page("GET /surat/baru", (*visit).lettersPage, "listLetters", casework.Find)
	s.page("GET /surat/agenda", (*visit).letterRegisterPage, "letterRegister", casework.Find)
	s.page("GET /surat/agenda.csv", (*visit).letterRegisterCSV, "letterRegisterCSV", casework.Find)
	s.page("GET /surat/pengaturan", unfilled((*visit).showLetterSettings), "letterSettings", casework.Find)
	s.page("POST /surat/pengaturan", (*visit).changeLetterSettings, "setUpLetters", casework.Offer, casework.SetUp)
	s.page("GET /surat/{surat}", unfilled((*visit).showLetter), "getLetter", casework.ReadCase, casework.PrepareAnswer)
	s.page("POST /surat/{surat}", (*visit).actOnLetter, "actOnLetter", casework.Assign, casework.PrepareOffer, casework.Offer, casework.PrepareAnswer, casework.Answer, casework.SetUp)
	s.page("GET /surat/{surat}/ubah", (*visit).editLetterPage, "getLetter", casework.ReadCase, casework.FollowUp, casework.PrepareAnswer)
	s.page("POST /surat/{surat}/ubah", (*visit).editLetter, "editLetter actOnLetter", casework.PrepareOffer, casework.PrepareAnswer, casework.Assign, casework.Offer, casework.Answer, casework.SetUp)
	s.page("POST /surat/{surat}/perbaiki", (*visit).correctLetter, "correctLetter", casework.PrepareOffer)
	s.upload("POST /surat/{surat}/pindai", (*visit).scanLetter, "attachScan", casework.PrepareOffer)
	s.page("GET /surat/{surat}/teks", letterAs((*visit).letterText), "letterText", casework.ReadCase, casework.FollowUp, casework.PrepareAnswer)
	s.page("GET /surat/{surat}/braille", letterAs((*visit).letterBraille), "letterBraille", casework.ReadCase, casework.FollowUp, casework.PrepareAnswer)
	s.page("GET /surat/{surat}/berkas", letterAs((*visit).letterFile), "letterFile", casework.ReadCase, casework.FollowUp, casework.PrepareAnswer)
	s.open("GET /v", unfilled((*visit).showVerify), OnlyForm)
	s.open("POST /v", (*visit).verify, "verifyLetter")
	s.open("GET /v/{kode}", (*visit).verifyCode, "verifyLetter")
	s.public.open("GET /v", unfilled((*visit).showVerify), OnlyForm)
	s.public.open("POST /v", (*visit).verify, "verifyLetter")
	s.public.open("GET /v/{kode}", (*visit).verifyCode, "verifyLetter")
	s.setting("/surat/pengaturan", (*visit).lettersState)
}

// letterID is the {surat} of the address.
func (v *visit) letterID() letter.ID { return letter.ID(v.part("surat")) }

func letterPath(id letter.ID) string { return "/surat/" + string(id) }

func (v *visit) lettersPage() error {
	return v.showLetters(v.filterForm("jenis", "keadaan", "tahun", "nomor", "kasus", "rujukan"))
}

// showLetters also begins a letter, if the list is that of one case or one handoff.
func (v *visit) showLetters(f *ui.Form) error {
	f.Action = "/surat"
	q := letter.Query{
		Kind:    letter.Kind(f.Value("jenis")),
		State:   letter.State(f.Value("keadaan")),
		Year:    f.Value("tahun"),
		Number:  f.Value("nomor"),
		Case:    casework.CaseID(f.Value("kasus")),
		Handoff: casework.HandoffID(f.Value("rujukan")),
		Cursor:  v.query("dari"),
		Limit:   perPage,
	}
	page, counts, err := v.cfg.Letters.ListAndCount(v.ctx, v.by, q)
	if err != nil && !v.markFaults(f, err) {
		return err
	}
	if q.Case != "" {
		v.showInCase(q.Case, "surat")
	}
	show := func(f *ui.Form) error {
		return v.show(ui.PageProps{Title: v.t("letter.title"), Form: f}, lettersBody(v, f, q, page, counts))
	}
	if err != nil { // the address names the fields in Indonesian
		show = withFaultsAt(map[string]string{"kind": "jenis", "state": "keadaan", "year": "tahun", "number": "nomor"}, show)
	}
	return show(f)
}

// letterChips narrow the list to the letters that still wait for somebody.
func (v *visit) letterChips(q letter.Query, counts map[letter.State]int) []ui.NavItem {
	chips := []ui.NavItem{v.filterChip("keadaan", "", v.t("letter.all"))}
	for _, state := range letter.States() {
		if state == q.State || state == letter.Draft || letterTag(state) == ui.Wait {
			chip := v.filterChip("keadaan", string(state), v.t("letter.state."+string(state)))
			chip.Count = counts[state]
			chips = append(chips, chip)
		}
	}
	return chips
}

func (v *visit) letterStates() []ui.Option {
	return withBlank(v.t("letter.all"), v.options("letter.state", stringsIn(letter.States())...))
}

// letterAddressee is whom a list may name as the addressee.
func (v *visit) letterAddressee(to string) string {
	if to == letter.NotTold {
		return v.t("letter.to.nottold")
	}
	return to
}

func (v *visit) letterKinds(kinds ...letter.Kind) []ui.Option {
	return v.options("letter.kind", stringsIn(kinds)...)
}

// letterTag is how the state of a letter is shown.
func letterTag(s letter.State) string {
	switch s {
	case letter.Signed, letter.Archived, letter.Delivered:
		return ui.Good
	case letter.Checking, letter.Initials, letter.Signing:
		return ui.Wait
	}
	return ui.Plain
}

func (v *visit) beginLetter() error {
	f := v.plain()
	got, err := v.cfg.Letters.Begin(v.ctx, v.by, letter.NewLetter{
		Kind:    letter.Kind(f.Value("kind")),
		Case:    casework.CaseID(f.Value("kasus")),
		Handoff: casework.HandoffID(f.Value("rujukan")),
	})
	if err != nil {
		return v.showFaults(f, err, v.showLetters)
	}
	if !got.Edit {
		return v.to(letterPath(got.Letter.ID))
	}
	return v.to(letterPath(got.Letter.ID) + "/ubah")
}

// letterName is what a letter is called: its kind, and its number if it has one.
func (v *visit) letterName(l letter.Letter) string {
	return words.Dotted(v.t("letter.kind."+string(l.Kind)), l.Number)
}

// actOnLetter takes a letter a step on, or through all approvals up to one. Faults come back on its page.
func (v *visit) actOnLetter() (err error) {
	f := v.plain()
	act := letter.Act(f.Value("act"))
	if f.Value("sekaligus") != "" {
		_, err = v.cfg.Letters.ActThrough(v.ctx, v.by, v.letterID(), v.version(), act)
	} else {
		_, err = v.cfg.Letters.Act(v.ctx, v.by, v.letterID(), v.version(), act, f.Trim("words-"+string(act)))
	}
	return v.finish(f, err, withFaultsAt(map[string]string{"words": "words-" + string(act)}, v.showLetter), letterPath(v.letterID()), v.t("letter.done."+string(act)))
}

func (v *visit) correctLetter() error {
	got, err := v.cfg.Letters.Correct(v.ctx, v.by, v.letterID())
	return v.pressed(err, letterPath(got.Letter.ID)+"/ubah", v.t("letter.correct.begun"))
}

// scanLetter keeps the signed paper with the documents of the case, and notes on
// the letter which one it is.
func (v *visit) scanLetter() error {
	f := v.plain()
	got, err := v.cfg.Letters.Get(v.ctx, v.by, v.letterID())
	if err != nil {
		return err
	}
	if v.sent == nil {
		f.Faults = []casework.Fault{{Field: "file", Words: v.t("letter.scan.none")}}
		return v.showLetter(f)
	}
	if got.Letter.Case == "" {
		return casework.Conflict.Because("there is no case here yet to keep the scan with")
	}
	doc, err := v.cfg.Cases.AddDocument(v.ctx, v.by, got.Letter.Case, casework.Document{
		Kind:     "letter",
		Title:    v.letterName(got.Letter),
		Addendum: true,
	}, v.sent)
	if err != nil {
		return v.showFaults(f, err, v.showLetter)
	}
	_, err = v.cfg.Letters.Attach(v.ctx, v.by, got.Letter.ID, v.version(), doc.ID)
	return v.pressed(err, letterPath(got.Letter.ID), v.t("letter.scan.done"))
}

// letterAs sends the letter as a file, which one of the next three functions makes.
func letterAs(send func(*visit, letter.Letter) error) func(*visit) error {
	return func(v *visit) error {
		got, err := v.cfg.Letters.Print(v.ctx, v.by, v.letterID())
		if err != nil {
			return err
		}
		return send(v, got.Letter)
	}
}

// letterText has 40 columns for a Braille display, unless another width is asked for.
func (v *visit) letterText(l letter.Letter) error {
	columns := 40
	if n, err := strconv.Atoi(v.query("kolom")); err == nil && n >= 20 && n <= 200 {
		columns = n
	}
	return v.download("text/plain; charset=utf-8", "surat.txt", []byte(l.Plain(columns)))
}

func (v *visit) letterBraille(l letter.Letter) error {
	return v.download("application/octet-stream", "surat.brf", []byte(l.Braille()))
}

// letterFile is the letter with its seal, which anybody can check.
func (v *visit) letterFile(l letter.Letter) error {
	if l.Seal == nil {
		return casework.Conflict.Because("this letter is not signed yet")
	}
	return v.download("text/plain; charset=utf-8", "surat-"+l.Code+".txt", l.File())
}

// download sends a file whose name says nothing of a person.
func (v *visit) download(media, name string, content []byte) error {
	h := v.w.Header()
	h.Set("Content-Type", media)
	h.Set("Content-Disposition", `attachment; filename="`+name+`"`)
	h.Set("Content-Security-Policy", "sandbox; default-src 'none'")
	h.Set("Content-Length", strconv.Itoa(len(content)))
	v.w.WriteHeader(http.StatusOK)
	_, _ = v.w.Write(content) // fails only if the reader has gone
	return nil
}

// letterYear is the year a register is asked for; without one, this year.
func (v *visit) letterYear() string {
	return cmp.Or(v.query("tahun"), v.now().In(v.cfg.Zone).Format("2006"))
}

func (v *visit) letterRegisterPage() error {
	f := v.plain()
	f.Set("tahun", v.letterYear())
	list, err := v.cfg.Letters.Register(v.ctx, v.by, v.letterYear())
	if v.markFaults(f, err) {
		f.Faults[0].Field = "tahun"
		list, err = nil, nil
	}
	if err != nil {
		return err
	}
	slices.Reverse(list)
	page, next := pageOf(v, list, func(e letter.RegisterEntry) string { return e.Row })
	return v.show(ui.PageProps{Title: v.t("letter.register"), Form: f}, letterRegisterBody(v, f, page, next))
}

func (v *visit) letterRegisterCSV() error {
	var b strings.Builder
	if err := v.cfg.Letters.RegisterCSV(v.ctx, v.by, v.letterYear(), &b); err != nil {
		return err
	}
	return v.download("text/csv; charset=utf-8", "agenda-surat.csv", []byte(b.String()))
}

package letterui

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func letterRoutes(r router) {
	r.Page("GET /surat", (*pageRequest).lettersPage, "listLetters", domain.Find)
	r.Page("POST /surat", (*pageRequest).beginLetter, "beginLetter", domain.PrepareOffer, domain.PrepareAnswer)
	r.Page("GET /surat/baru", (*pageRequest).lettersPage, "listLetters", domain.Find)
	r.Page("GET /surat/agenda", (*pageRequest).letterRegisterPage, "letterRegister", domain.Find)
	r.Page("GET /surat/agenda.csv", (*pageRequest).letterRegisterCSV, "letterRegisterCSV", domain.Find)
	r.Page("GET /surat/pengaturan", web.Unfilled((*pageRequest).showLetterSettings), "letterSettings", domain.Find)
	r.Page("POST /surat/pengaturan", (*pageRequest).changeLetterSettings, "setUpLetters", domain.Offer, domain.SetUp)
	r.Page("GET /surat/{surat}", web.Unfilled((*pageRequest).showLetter), "getLetter", domain.ReadCase, domain.PrepareAnswer)
	r.Page("POST /surat/{surat}", (*pageRequest).actOnLetter,
		"actOnLetter", domain.Assign, domain.PrepareOffer, domain.Offer, domain.PrepareAnswer, domain.Answer, domain.SetUp)
	r.Page("GET /surat/{surat}/ubah", (*pageRequest).editLetterPage, "getLetter", domain.ReadCase, domain.FollowUp, domain.PrepareAnswer)
	r.Page("POST /surat/{surat}/ubah", (*pageRequest).editLetter,
		"editLetter actOnLetter", domain.PrepareOffer, domain.PrepareAnswer, domain.Assign, domain.Offer, domain.Answer, domain.SetUp)
	r.Page("POST /surat/{surat}/perbaiki", (*pageRequest).correctLetter, "correctLetter", domain.PrepareOffer)
	r.Upload("POST /surat/{surat}/pindai", (*pageRequest).scanLetter, "attachScan", domain.PrepareOffer)
	r.Page("GET /surat/{surat}/teks", letterAs((*pageRequest).letterText),
		"letterText", domain.ReadCase, domain.FollowUp, domain.PrepareAnswer)
	r.Page("GET /surat/{surat}/braille", letterAs((*pageRequest).letterBraille),
		"letterBraille", domain.ReadCase, domain.FollowUp, domain.PrepareAnswer)
	r.Page("GET /surat/{surat}/berkas", letterAs((*pageRequest).letterFile),
		"letterFile", domain.ReadCase, domain.FollowUp, domain.PrepareAnswer)
	r.Open("GET /v", web.Unfilled((*pageRequest).showVerify), web.OnlyForm)
	r.Open("POST /v", (*pageRequest).verify, "verifyLetter")
	r.Open("GET /v/{kode}", (*pageRequest).verifyCode, "verifyLetter")
	r.Public().Open("GET /v", web.Unfilled((*pageRequest).showVerify), web.OnlyForm)
	r.Public().Open("POST /v", (*pageRequest).verify, "verifyLetter")
	r.Public().Open("GET /v/{kode}", (*pageRequest).verifyCode, "verifyLetter")
	r.Setting("/surat/pengaturan", (*pageRequest).lettersState)
}

// letterID is the {surat} of the address.
func (v *pageRequest) letterID() letter.ID { return letter.ID(v.Part("surat")) }

func (v *pageRequest) lettersPage() error {
	return v.showLetters(v.FilterForm("jenis", "keadaan", "tahun", "nomor", "kasus", "rujukan"))
}

// showLetters also begins a letter, if the list is that of one case or one handoff.
func (v *pageRequest) showLetters(f *ui.Form) error {
	f.Action = "/surat"
	q := letter.Query{
		Kind:    letter.Kind(f.Value("jenis")),
		State:   letter.State(f.Value("keadaan")),
		Year:    f.Value("tahun"),
		Number:  f.Value("nomor"),
		Case:    domain.CaseID(f.Value("kasus")),
		Handoff: domain.HandoffID(f.Value("rujukan")),
		Cursor:  v.Query("dari"),
		Limit:   web.PerPage,
	}
	page, counts, err := v.Letters.ListAndCount(v.Ctx, v.By, q)
	if err != nil && !v.MarkFaults(f, err) {
		return err
	}
	if q.Case != "" {
		v.ShowInCase(q.Case, "surat")
	}
	show := func(f *ui.Form) error {
		return v.Show(ui.PageProps{Title: v.T("letter.title"), Form: f}, lettersBody(v, f, q, page, counts))
	}
	if err != nil { // the address names the fields in Indonesian
		show = parts.WithFaultsAt(map[string]string{"kind": "jenis", "state": "keadaan", "year": "tahun", "number": "nomor"}, show)
	}
	return show(f)
}

// letterChips narrow the list to the letters that still wait for somebody.
func (v *pageRequest) letterChips(q letter.Query, counts map[letter.State]int) []ui.NavItem {
	chips := []ui.NavItem{v.FilterChip("keadaan", "", v.T("letter.all"))}
	for _, state := range letter.States() {
		if state == q.State || state == letter.Draft || caseparts.LetterTag(state) == ui.Wait {
			chip := v.FilterChip("keadaan", string(state), v.T("letter.state."+string(state)))
			chip.Count = counts[state]
			chips = append(chips, chip)
		}
	}
	return chips
}

func (v *pageRequest) letterStates() []ui.Option {
	return web.WithBlank(v.T("letter.all"), v.Options("letter.state", sliceutil.Strings(letter.States())...))
}

func (v *pageRequest) letterKinds(kinds ...letter.Kind) []ui.Option {
	return v.Options("letter.kind", sliceutil.Strings(kinds)...)
}

func (v *pageRequest) beginLetter() error {
	f := v.Form()
	got, err := v.Letters.Begin(v.Ctx, v.By, letter.NewLetter{
		Kind:    letter.Kind(f.Value("kind")),
		Case:    domain.CaseID(f.Value("kasus")),
		Handoff: domain.HandoffID(f.Value("rujukan")),
	})
	if err != nil {
		return v.ShowFaults(f, err, v.showLetters)
	}
	if !got.Edit {
		return v.Redirect(paths.Letter(got.Letter.ID))
	}
	return v.Redirect(paths.Letter(got.Letter.ID) + "/ubah")
}

// letterName is what a letter is called: its kind, and its number if it has one.
func (v *pageRequest) letterName(l letter.Letter) string {
	return i18n.Dotted(v.T("letter.kind."+string(l.Kind)), l.Number)
}

// actOnLetter takes a letter a step on, or through all approvals up to one. Faults come back on its page.
func (v *pageRequest) actOnLetter() (err error) {
	f := v.Form()
	act := letter.Act(f.Value("act"))
	if f.Value("sekaligus") != "" {
		_, err = v.Letters.ActThrough(v.Ctx, v.By, v.letterID(), v.Version(), act)
	} else {
		_, err = v.Letters.Act(v.Ctx, v.By, v.letterID(), v.Version(), act, f.Trim("words-"+string(act)))
	}
	if act == letter.Sign && errors.Is(err, domain.Conflict) {
		f.Words = i18n.Sentences(v.ErrorText(err), v.T("prefill.unsigned"))
		return v.showLetter(f)
	}
	return v.Finish(f, err, parts.WithFaultsAt(map[string]string{"words": "words-" + string(act)}, v.showLetter), paths.Letter(v.letterID()), v.T("letter.done."+string(act)))
}

func (v *pageRequest) correctLetter() error {
	got, err := v.Letters.Correct(v.Ctx, v.By, v.letterID())
	return v.Pressed(err, paths.Letter(got.Letter.ID)+"/ubah", v.T("letter.correct.begun"))
}

// scanLetter keeps the signed paper with the documents of the case, and notes on
// the letter which one it is.
func (v *pageRequest) scanLetter() error {
	f := v.Form()
	got, err := v.Letters.Get(v.Ctx, v.By, v.letterID())
	if err != nil {
		return err
	}
	if v.Upload == nil {
		f.FieldErrors = []domain.FieldError{{Field: "file", Words: v.T("letter.scan.none")}}
		return v.showLetter(f)
	}
	if got.Letter.Case == "" {
		return domain.Conflict.Because("there is no case here yet to keep the scan with")
	}
	doc, err := v.Cases.AddDocument(v.Ctx, v.By, got.Letter.Case, domain.Document{
		Kind:     "letter",
		Title:    v.letterName(got.Letter),
		Addendum: true,
	}, v.Upload)
	if err != nil {
		return v.ShowFaults(f, err, v.showLetter)
	}
	_, err = v.Letters.Attach(v.Ctx, v.By, got.Letter.ID, v.Version(), doc.ID)
	return v.Pressed(err, paths.Letter(got.Letter.ID), v.T("letter.scan.done"))
}

// letterAs sends the letter as a file, which one of the next three functions makes.
func letterAs(send func(*pageRequest, letter.Letter) error) func(*pageRequest) error {
	return func(v *pageRequest) error {
		got, err := v.Letters.Print(v.Ctx, v.By, v.letterID())
		if err != nil {
			return err
		}
		return send(v, got.Letter)
	}
}

// letterText has 40 columns for a Braille display, unless another width is asked for.
func (v *pageRequest) letterText(l letter.Letter) error {
	columns := 40
	if n, err := strconv.Atoi(v.Query("kolom")); err == nil && n >= 20 && n <= 200 {
		columns = n
	}
	return v.SendSandboxed("text/plain; charset=utf-8", "surat.txt", []byte(l.Plain(columns)))
}

func (v *pageRequest) letterBraille(l letter.Letter) error {
	return v.SendSandboxed("application/octet-stream", "surat.brf", []byte(l.Braille()))
}

// letterFile is the letter with its seal, which anybody can check.
func (v *pageRequest) letterFile(l letter.Letter) error {
	if l.Seal == nil {
		return domain.Conflict.Because("this letter is not signed yet")
	}
	return v.SendSandboxed("text/plain; charset=utf-8", "surat-"+l.Code+".txt", l.File())
}

// letterYear is the year a register is asked for; without one, this year.
func (v *pageRequest) letterYear() string {
	return cmp.Or(v.Query("tahun"), v.Now().In(v.Zone).Format("2006"))
}

func (v *pageRequest) letterRegisterPage() error {
	f := v.Form()
	f.Set("tahun", v.letterYear())
	list, err := v.Letters.Register(v.Ctx, v.By, v.letterYear())
	if v.MarkFaults(f, err) {
		f.FieldErrors[0].Field = "tahun"
		list, err = nil, nil
	}
	if err != nil {
		return err
	}
	slices.Reverse(list)
	page, rest := parts.PageOf(v.PageRequest, list, func(e letter.RegisterEntry) string { return e.Row })
	return v.Show(ui.PageProps{Title: v.T("letter.register"), Form: f}, letterRegisterBody(v, f, page, rest))
}

func (v *pageRequest) letterRegisterCSV() error {
	var b strings.Builder
	if err := v.Letters.RegisterCSV(v.Ctx, v.By, v.letterYear(), &b); err != nil {
		return err
	}
	return v.SendSandboxed("text/csv; charset=utf-8", "agenda-surat.csv", []byte(b.String()))
}

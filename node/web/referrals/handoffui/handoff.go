package handoffui

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// steps are the acts of the ledger by their word in the address, in the order
// of the buttons. Those that are plain need no words: one click does them.
var steps = []struct {
	slug, act string
	plain     bool
}{
	{"terima", "accept", true},
	{"terima-bersyarat", "accept", false},
	{"tolak", "decline", false},
	{"tanya", "ask", false},
	{"daftar-tunggu", "wait", false},
	{"alihkan", "redirect", false},
	{"jawab", "answer", false},
	{"berangkat", "depart", false},
	{"serah-terima", "receive", false},
	{"batalkan", "cancel", false},
	{"setuju-batal", "confirm-cancel", false},
	{"mulai", "start", true},
	{"tunda", "hold", true},
	{"lapor", "report", false},
	{"tutup", "close", true},
	{"tarik", "withdraw", false},
	{"sisihkan", "lay-aside", true},
}

// answerOf says under which of the three answers to an offer a step stands.
var answerOf = map[string]string{
	"terima": "terima", "terima-bersyarat": "terima", "daftar-tunggu": "terima", "tanya": "tanya", "tolak": "tolak", "alihkan": "tolak",
}

// answerTexts name the text of each answer, because the three stand on one page.
var answerTexts = map[string]string{"terima": "syarat", "tanya": "pertanyaan", "tolak": "saran"}

// A stepLink is one thing that may be done with a handoff.
type stepLink struct {
	Slug, Act string
	Plain     bool
	Prepare   bool // for the head to decide
}

// givesUp reports whether s ends a handoff before the person was helped. No page proposes that.
func (s stepLink) givesUp() bool {
	return s.Act == "withdraw" || s.Act == "cancel" || s.Act == "lay-aside"
}

// stepsOf are what the reader may do, or prepare, with h.
func stepsOf(h referral.Handoff) (list []stepLink) {
	for _, s := range steps {
		may := slices.Contains(h.Actions, s.act)
		mayPropose := slices.Contains(h.Prepares, s.act) && waitingProposal(h) == nil
		if !may && !mayPropose {
			continue
		}
		list = append(list, stepLink{s.slug, s.act, s.plain && may, !may})
	}
	return list
}

// carers are those who can look after somebody who comes. The first is proposed in f, if
// nobody was chosen there.
func (v *pageRequest) carers(f *ui.Form, id domain.HandoffID) []ui.Option {
	out := []ui.Option{{Label: v.T("handoff.worker.later")}}
	list, err := v.Tasks.Carers(v.Ctx, v.By, id)
	v.WarnIf(err, "nobody can be proposed to look after somebody")
	for i, c := range list {
		if i == 0 {
			f.Set("worker", string(c.ID))
		}
		out = append(out, ui.Option{Value: string(c.ID), Label: c.Name + ", " + v.N("handoff.worker.cases", c.Cases)})
	}
	return out
}

// findStep reads which step the address means, and for an answer to an offer what was filled in with it.
func (v *pageRequest) findStep(h referral.Handoff) (stepLink, error) {
	f := v.Form()
	slug := cmp.Or(v.Part("langkah"), f.Value("langkah"))
	switch {
	case slug == "terima" && f.Date("expected") != "":
		slug = "daftar-tunggu"
	case slug == "terima" && f.Trim(answerTexts[slug]) != "":
		slug = "terima-bersyarat"
	case slug == "tolak" && f.Value("redirect") != "":
		slug = "alihkan"
	}
	if s, can := (handoffView{steps: stepsOf(h)}).step(slug); can {
		return s, nil
	}
	return stepLink{}, domain.Conflict.Because("this step is not possible any more: look at the handoff again")
}

// stepForm is the form of a step. The steps under one answer share their form, and so their draft.
func (v *pageRequest) stepForm(h referral.Handoff, slug string) *ui.Form {
	return v.DraftForm(stepDraft(h, slug), h.Case)
}

func stepDraft(h referral.Handoff, slug string) string {
	return "langkah-" + cmp.Or(answerOf[slug], slug) + "-" + string(h.ID)
}

func (v *pageRequest) stepPage() error {
	h, err := v.Handoffs.Get(v.Ctx, v.By, domain.HandoffID(v.Part("id")))
	if err != nil {
		return err
	}
	if kind, asked := v.askedNote(h); asked {
		return v.beginHandoffNote(h, kind)
	}
	s, err := v.findStep(h)
	if errors.Is(err, domain.Conflict) { // the page of the handoff shows what is possible
		if h.Pending == "" {
			v.Flash(v.whyNotNow(h, err))
		}
		return v.Redirect("/rujukan/" + string(h.ID))
	}
	if err != nil {
		return err
	}
	if answerOf[s.Slug] != "" {
		return v.Redirect("/rujukan/" + string(h.ID) + "?jawab=" + s.Slug)
	}
	f := v.stepForm(h, s.Slug)
	return v.showStep(f, h, s)
}

func (v *pageRequest) showStep(f *ui.Form, h referral.Handoff, s stepLink) error {
	if s.Slug == departSlug {
		return v.showDeparture(f, h)
	}
	if s.Act == "receive" {
		v.fillRecord(f, h)
	}
	show := func(f *ui.Form) error { return v.showAboutHandoff(f, h, s.Slug, stepBody(v, f, h, s)) }
	fields := map[string]string{"form.time": "clock", "at": "day", "separation": separationName(s.Slug)}
	if answer := answerOf[s.Slug]; answer != "" {
		fields["text"] = answerTexts[answer]
		f.Set(fields["text"], f.Value("text"))
		show = func(f *ui.Form) error { return v.showHandoff(f, h, s.Slug, web.NewStamper(v.PageRequest)) }
	}
	return parts.WithFaultsAt(fields, show)(f)
}

// showAboutHandoff shows the form of a step or of a note.
func (v *pageRequest) showAboutHandoff(f *ui.Form, h referral.Handoff, slug string, body templ.Component) error {
	v.Subject, v.MenuPath = v.NamedHandoffSubject(h), listOf(h)
	lead := i18n.Dotted(v.direction(h), v.bedWords(h))
	return v.Show(ui.PageProps{Title: v.stepTitle(h, slug), Lead: lead, Form: f}, body)
}

// readStep reads the words of a step.
func (v *pageRequest) readStep(f *ui.Form, s stepLink) referral.StepInput {
	in := ui.Read[referral.StepInput](f, "text", "reason", "redirect", "worker")
	in.Text, in.Conditional = cmp.Or(f.Trim(answerTexts[answerOf[s.Slug]]), in.Text), s.Slug == "terima-bersyarat"
	in.Separation = f.Trim(separationName(s.Slug))
	if s.Act == "wait" { // who looks after the person is decided when a place is free
		in.Worker = ""
		in.Expected, _ = time.ParseInLocation(time.DateOnly, f.Date("expected"), v.Zone) // no day is refused as missing
	}
	if s.Act == "receive" {
		v.setRecordTime(f)
	}
	if s.Act == "receive" || s.Act == "depart" {
		in.Day, in.At = domain.Day(f.Date("day")), v.typedTime(f, "day")
		in.Form, in.SureOfTime = recordOf(f), isSureOfTime(f)
	}
	return in
}

// step takes a step with its words, or prepares it for the head.
func (v *pageRequest) step() error {
	h, err := v.Handoffs.Get(v.Ctx, v.By, domain.HandoffID(v.Part("id")))
	if err != nil {
		return err
	}
	v.followDepartureButton()
	if kind, asked := v.askedNote(h); asked {
		return v.addHandoffNote(h, kind)
	}
	at := "/rujukan/" + string(h.ID)
	s, err := v.findStep(h)
	f := v.stepForm(h, s.Slug)
	if err == nil && overlooksProposal(h, s.Act, f.Value(seenField)) {
		f.Words = v.T("proposed.unseen")
		return v.showStep(f, h, s)
	}
	if err == nil {
		err = v.takeStep(f, h, s)
	}
	if errors.Is(err, domain.Conflict) { // somebody was quicker: the page shows who
		return v.Done(at, v.whyNotNow(h, err))
	}
	return v.ShowFaults(f, err, func(f *ui.Form) error { return v.showStep(f, h, s) })
}

// checkStep returns the faults that only the page can find, because the use case would take a blank for an answer.
func (v *pageRequest) checkStep(f *ui.Form, h referral.Handoff, s stepLink) error {
	switch s.Act {
	case "receive":
		return v.checkHandover(f, h, s)
	case "depart":
		v.resolveNone(f, "form.belongings", nothingBrought)
		v.questionDepartureTime(f, h)
		return domain.JoinFieldErrors(f.FieldErrors...)
	}
	return nil
}

func (v *pageRequest) takeStep(f *ui.Form, h referral.Handoff, s stepLink) (err error) {
	if err := v.checkStep(f, h, s); err != nil {
		return err
	}
	switch {
	case s.Act == "lay-aside":
		_, err = v.Handoffs.LayAside(v.Ctx, v.By, h.ID)
	case s.Prepare:
		f.Set("catatan", f.Value("catatan-"+answerOf[s.Slug]))
		p, err := v.prepare(f, referral.NewDraft{Handoff: h.ID, Act: s.Act, Said: v.readStep(f, s)})
		if err != nil {
			return err
		}
		return v.donePrepared(f, p)
	default:
		_, err = v.Handoffs.Act(v.Ctx, v.By, h.ID, s.Act, v.readStep(f, s))
	}
	if err != nil {
		return err
	}
	if answer := answerOf[s.Slug]; answer == "terima" || answer == "tolak" {
		v.dropOtherAnswers(h, answer)
	}
	return v.FormDone(f, v.pageAfter(h, s), v.stepNotice(h, s))
}

// pageAfter is the person's case after a handover, if it has come and the reader may open it. Otherwise it is the handoff.
func (v *pageRequest) pageAfter(h referral.Handoff, s stepLink) string {
	if s.Act == "receive" && h.Case != "" && v.nameAndNumber(h.Case) != "" {
		return paths.Case(h.Case, "")
	}
	return "/rujukan/" + string(h.ID)
}

// dropOtherAnswers ends the drafts that no page would show again.
func (v *pageRequest) dropOtherAnswers(h referral.Handoff, given string) {
	for answer := range answerTexts {
		if answer == given {
			continue
		}
		if err := v.Cases.Drafts().Drop(v.Ctx, v.By, stepDraft(h, answer), h.Case); err != nil {
			v.Log.Warn("the draft of an answer could not be dropped", "request", v.RequestID, "err", err)
		}
	}
}

// reasonOptions are the coded reasons of an act.
func (v *pageRequest) reasonOptions(act string) []ui.Option {
	return sliceutil.Map(referral.ActReasons(act), func(r string) ui.Option { return ui.Option{Value: r, Label: i18n.Reason(v.Ctx, r)} })
}

// connectedOptions are the balai that have a node, but for some.
func (v *pageRequest) connectedOptions(but ...domain.BalaiCode) []ui.Option {
	out := []ui.Option{{Label: v.T("handoff.balai.choose")}}
	all, err := v.Directory.All(v.Ctx, v.By)
	v.WarnIf(err, "the directory cannot be read")
	for _, c := range all {
		if c.Connected && c.Profile.Code != v.Balai && !slices.Contains(but, c.Profile.Code) {
			out = append(out, ui.Option{Value: string(c.Profile.Code), Label: c.Profile.Name})
		}
	}
	return out
}

// direction says where the person comes from, or goes to.
func (v *pageRequest) direction(h referral.Handoff) string {
	if h.Box == referral.In {
		return v.T("handoff.lead.from", "balai", v.BalaiName(h.From))
	}
	return v.T("handoff.lead.to", "balai", v.BalaiName(h.To))
}

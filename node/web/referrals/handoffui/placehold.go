package handoffui

import (
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// saidYes reports whether one click may offer to a balai: it has a place, and the time that it stated has not run out.
func (v *pageRequest) saidYes(a directory.Asked) bool {
	return a.End == "" && a.Answer != nil && a.Answer.Answer == directory.HasPlace && (a.Answer.HeldUntil.IsZero() || a.Answer.Holds(v.Now()))
}

// withOneClick gives the line of a balai that said yes the button that offers at once.
func (v *pageRequest) withOneClick(line ui.LineProps, a directory.Asked, letter *ui.Form) ui.LineProps {
	switch {
	case a.End == directory.Chosen:
		line.Act = ui.Act{}
	case v.saidYes(a) && v.May(domain.PrepareOffer):
		line.What = i18n.Dotted(line.What, v.sendWarning(a.Balai))
		line.Act = ui.PostTo(v.CasePath("tanya", "rujuk"), v.T("hold.offer", "balai", v.BalaiTown(a.Balai)),
			"to", string(a.Balai), shownField, digestOfLetter(letter))
	}
	return line
}

// holdWords say what has become of the place of a balai that was asked.
func (v *pageRequest) holdWords(a directory.Asked) string {
	switch {
	case a.End == directory.Chosen:
		return v.T("hold.end.chosen")
	case a.Answer == nil || a.Answer.Answer == directory.HasNoRoom:
		return ""
	case a.End != "":
		return v.T("hold.end." + a.End)
	}
	return v.heldWords(a.Answer)
}

func (v *pageRequest) heldWords(a *directory.PlaceAnswer) string {
	switch {
	case a == nil || a.HeldUntil.IsZero():
		return ""
	case a.Holds(v.Now()):
		return v.T("hold.until", "when", i18n.Time(v.Ctx, a.HeldUntil))
	}
	return v.T("hold.over", "when", i18n.Time(v.Ctx, a.HeldUntil))
}

func (v *pageRequest) holdOptions() (options []ui.Option) {
	for _, days := range []int{1, 2, 3, 7} {
		options = append(options, ui.Option{Value: strconv.Itoa(24 * days), Label: v.N("hold.days", days)})
	}
	return options
}

// fillHours proposes for how long a yes holds the place: as long as before, or the usual time.
func fillHours(f *ui.Form, before *directory.PlaceAnswer) {
	if before != nil && before.Hours > 0 {
		f.Set("hours", strconv.Itoa(before.Hours))
	}
	f.Set("hours", strconv.Itoa(directory.UsualHold))
}

// placeAnswerOf reads an answer. A yes that names no day is for today.
func (v *pageRequest) placeAnswerOf(f *ui.Form) directory.PlaceAnswer {
	a := ui.Read[directory.PlaceAnswer](f)
	a.Hours, _ = strconv.Atoi(f.Value("hours")) // none is the usual time
	if a.Answer == directory.HasPlace && a.From == "" {
		a.From = v.Today()
	}
	return a
}

// fillQuickLetter writes the letter that one click sends: what was typed on the form before, and else what the file says.
func (v *pageRequest) fillQuickLetter(f *ui.Form, advice directory.Advice) error {
	f.Set("kind", string(referral.Transfer))
	f.Set(bedField, bedAnswer(true))
	draft, err := v.Cases.Drafts().Get(v.Ctx, v.By, referDraft, v.CaseID())
	if err != nil && !errors.Is(err, domain.NotFound) {
		return err
	}
	for _, name := range letterFields {
		if text := strings.Join(draft.Fields[name], ""); text != "" {
			f.Set(name, text)
			if prefill, found := draft.Fields[parts.PrefillField(name)]; found {
				f.Values[parts.PrefillField(name)] = prefill
			}
		}
	}
	if advice.After != "" {
		if err := v.fillRefused(f, advice); err != nil {
			return err
		}
	}
	return v.fillLetter(f, advice)
}

// quickLetter is the letter for the page to show, or nil if no balai can be offered to with one click.
func (v *pageRequest) quickLetter(asked []directory.Inquiry, advice directory.Advice) (*ui.Form, error) {
	if !slices.ContainsFunc(asked, func(q directory.Inquiry) bool { return slices.ContainsFunc(q.Asked, v.saidYes) }) || !v.May(domain.PrepareOffer) {
		return nil, nil
	}
	f := ui.NewForm(url.Values{})
	return f, v.fillQuickLetter(f, advice)
}

// offerToYes sends the referral for a bed, or asks the head to. If the consent is missing, or the letter is not
// whole or too long to have been read beside the button, it shows the usual form with all else filled in. The yes
// may have run out, or been taken back, since the button was drawn.
func (v *pageRequest) offerToYes() error {
	advice, err := v.Directory.Suggest(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	f := v.DraftForm(referDraft, v.CaseID())
	if err := v.fillQuickLetter(f, advice); err != nil {
		return err
	}
	asked, err := v.Directory.Inquiries(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	stillYes := slices.ContainsFunc(asked, func(q directory.Inquiry) bool {
		return slices.ContainsFunc(q.Asked, func(a directory.Asked) bool { return v.saidYes(a) && f.Has("to", string(a.Balai)) })
	})
	if !stillYes {
		return v.Done(v.CasePath("tanya"), v.T("hold.gone"))
	}
	consented := slices.ContainsFunc(advice.Choices, func(c directory.Choice) bool { return c.Consent && f.Has("to", string(c.Code)) })
	if f.Values.Has(shownField) && f.Value(shownField) != digestOfLetter(f) {
		f.Words = v.T("prefill.unsigned")
	}
	if !consented || v.letterFold(f).Open {
		return v.showReferAgain(f)
	}
	return v.sendOffer(f)
}

package handoffui

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// A balai that declines may suggest another one, and say why. That advice ends the reason of the letter to the
// suggested balai, and of no other. It stays out of the form's fields, because the writer can still choose any balai.

// adviceField is the box that adds the advice.
const adviceField = "sertakanSaran"

// A suggestion is the advice as a letter gives it. It is zero if the last referral was not redirected.
type suggestion struct {
	to   domain.BalaiCode
	text string
}

// adviceOpening is Indonesian, like the letter.
func (v *pageRequest) adviceOpening(r directory.Redirect) string {
	return fmt.Sprintf("%s sudah ditanya dan menyarankan %s.", v.BalaiName(r.By), v.BalaiName(r.To))
}

func (v *pageRequest) suggestionOf(a directory.Advice) (suggestion, error) {
	if a.After == "" {
		return suggestion{}, nil
	}
	h, err := v.Handoffs.Get(v.Ctx, v.By, a.After)
	if err != nil {
		return suggestion{}, err
	}
	if h.Redirect == "" {
		return suggestion{}, nil
	}
	opening := v.adviceOpening(directory.Redirect{By: h.To, To: h.Redirect})
	return suggestion{to: h.Redirect, text: strings.TrimSpace(opening + " " + h.Advised())}, nil
}

// cutAdvice takes all advice out of a reason that comes from an earlier letter, and reports whether it had any.
func (v *pageRequest) cutAdvice(f *ui.Form, a directory.Advice) (hadAdvice bool) {
	for _, redirect := range a.Redirects {
		if reason, _, found := strings.Cut(f.Value("reason"), v.adviceOpening(redirect)); found {
			f.Values.Set("reason", strings.TrimSpace(reason))
			hadAdvice = true
		}
	}
	return hadAdvice
}

// proposeAdvice ticks the box for a new letter that has room for the advice, and for a prepared one that has it already.
func (v *pageRequest) proposeAdvice(f *ui.Form, a directory.Advice) error {
	hadAdvice := v.cutAdvice(f, a)
	s, err := v.suggestionOf(a)
	if err != nil {
		return err
	}
	isNew := f.Value("siapan") == ""
	fits := utf8.RuneCountInString(s.after(parts.LongText(f, "reason"))) <= referral.MaxLetter
	if s.to != "" && (hadAdvice || isNew && fits) {
		f.Set(adviceField, "1")
	}
	return nil
}

func (s suggestion) after(reason string) string { return reason + "\n" + s.text }

// addAdvice puts the advice into an offer to the suggested balai, if its box is ticked.
func (v *pageRequest) addAdvice(f *ui.Form, o *referral.NewOffer) error {
	if f.Value(adviceField) == "" || o.Reason == "" {
		return nil
	}
	a, err := v.Directory.Suggest(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	s, err := v.suggestionOf(a)
	if err != nil {
		return err
	}
	if s.to != "" && s.to == o.To {
		o.Reason = s.after(o.Reason)
	}
	return nil
}

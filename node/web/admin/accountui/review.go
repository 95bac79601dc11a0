package accountui

import (
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// The page of a node whose access is suspended after a restore. A link of the review reaches it as an
// account link does: see ../link.go. Its code waits in a cookie while its owner signs in.

const reviewPath = "/pemulihan"

func reviewRoutes(r router) {
	r.Open("GET /pemulihan/buka", (*pageRequest).reviewLinkPage, web.OnlyForm)
	r.Open("POST /pemulihan/buka", (*pageRequest).openReviewLink, "listEntrances")
	r.Open("GET /pemulihan/sandi", web.Unfilled((*pageRequest).showLostPassword), web.OnlyForm)
	r.Open("POST /pemulihan/sandi", (*pageRequest).recoverPassword, "recoverPassword")
	r.Page("GET /pemulihan", web.Unfilled((*pageRequest).showReview), "getRestoreReview listEntrances", domain.ReadStatus)
	r.Page("POST /pemulihan", (*pageRequest).confirmReview, "confirmReview", domain.Confirm)
	r.Page("POST /pemulihan/catatan/{id}", (*pageRequest).addUnseenNote, "addNote", domain.AddToCase)
}

func (v *pageRequest) reviewCookie() string { return v.CookieName() + "-pemulihan" }

func (v *pageRequest) reviewLinkPage() error {
	return v.Show(ui.PageProps{Title: v.T("restore.title")}, web.LinkCodeForm(v.T("restore.link"), web.FormTo(access.ReviewPage)))
}

func (v *pageRequest) openReviewLink() error {
	code := web.LinkCodeIn(v.Form())
	v.SendCookie(v.reviewCookie(), code[:min(len(code), 100)])
	return v.Redirect(reviewPath)
}

func (v *pageRequest) showReview(f *ui.Form) error {
	state, err := v.Accounts.RestoreReview(v.Ctx, v.By)
	if err != nil {
		return err
	}
	var list []access.Entrance
	refusal := ""
	code := v.CookieValue(v.reviewCookie())
	if state.Waits && (code != "" || state.NeedsNoLink) {
		list, err = v.Accounts.Entrances(v.Ctx, v.By, code)
		if errors.Is(err, domain.Forbidden) {
			refusal = v.ErrorText(err)
			v.SendCookie(v.reviewCookie(), "") // a link that was replaced must not hold up a review without one
		} else if err != nil {
			return err
		}
	}
	f.Action = reviewPath
	return v.Show(ui.PageProps{Title: v.T("restore.title"), Form: f}, reviewBody(v, f, state, list, refusal))
}

func (v *pageRequest) confirmReview() error {
	f := v.Form()
	answer := access.ReviewAnswer{Code: v.CookieValue(v.reviewCookie())}
	for _, kind := range access.EntranceKinds {
		answer.End = append(answer.End, f.Values[kind]...)
	}
	state, err := v.Accounts.ConfirmReview(v.Ctx, v.By, answer)
	if errors.Is(err, domain.Invalid) { // the other person was faster
		f.Words = v.T("restore.changed")
		return v.showReview(f)
	} else if err != nil {
		return err
	}
	v.SendCookie(v.reviewCookie(), "")
	if state.Waits {
		return v.Done(reviewPath, v.T("restore.done.first"))
	}
	return v.Done(reviewPath, v.T("restore.done"))
}

func (v *pageRequest) showLostPassword(f *ui.Form) error {
	f.Action = access.PasswordPage
	props := ui.PageProps{Title: v.T("restore.password.title"), Lead: v.T("restore.password.why"), Form: f}
	return v.Show(props, lostPasswordBody(v, f))
}

func (v *pageRequest) recoverPassword() error {
	f := v.Form()
	err := v.Accounts.RecoverPassword(v.Ctx, access.PasswordRecovery{
		Login: f.Value("login"), Password: f.Value("password"), Previous: f.Value("old"),
		Colleague: f.Trim("colleague"), ColleaguePassword: f.Value("colleague-password"), ColleagueCode: f.Trim("code"),
		Source: v.RemoteHost(), Via: "web",
	})
	if errors.Is(err, domain.Unknown) || errors.Is(err, domain.TooMany) {
		f.Words = v.ErrorText(err)
		return v.showLostPassword(f)
	}
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("restore.password.title"), Lead: v.T("restore.password.done")},
		ui.Buttons(ui.GoTo("/masuk", v.T("door.enter")).Filled()))
}

// addUnseenNote takes the note of a lead for a secret case that they may not read now.
func (v *pageRequest) addUnseenNote() error {
	note := domain.Note{Kind: "progress", Text: v.Form().Trim("text-" + v.Part("id")), Addendum: true} // the ledger may not be back yet
	_, err := v.Cases.AddNote(v.Ctx, v.By, v.CaseID(), note)
	return v.Pressed(err, reviewPath, v.T("restore.noted"))
}

// entranceOptions are the entrances of one kind that the visitor can end.
func (v *pageRequest) entranceOptions(list []access.Entrance, kind string) (options []ui.Option) {
	for _, e := range list {
		if e.Kind != kind || e.Own {
			continue
		}
		var roles, since string
		if slices.Contains([]string{"account", "team"}, kind) {
			roles = parts.RoleWords(v.PageRequest, e.Roles)
		}
		if !e.Since.IsZero() {
			since = v.T("restore.since", "time", i18n.Time(v.Ctx, e.Since))
		}
		o := ui.Option{Value: e.ID, Label: i18n.Dotted(e.Who, e.What), Hint: i18n.Dotted(roles, since)}
		if o.Label == "" {
			o.Label, o.Hint = o.Hint, ""
		}
		options = append(options, o)
	}
	return options
}

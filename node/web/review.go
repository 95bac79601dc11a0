package web

import (
	"errors"
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// The page of a node whose access is suspended after a restore. A link of the review reaches it as an
// account link does: see link.go. Its code waits in a cookie while its owner signs in.

const reviewPath = "/pemulihan"

func (s *Site) reviewRoutes() {
	s.open("GET /pemulihan/buka", (*visit).reviewLinkPage, OnlyForm)
	s.open("POST /pemulihan/buka", (*visit).openReviewLink, "listEntrances")
	s.page("GET /pemulihan", unfilled((*visit).showReview), "getRestoreReview listEntrances", casework.ReadStatus)
	s.page("POST /pemulihan", (*visit).confirmReview, "confirmReview", casework.Confirm)
	s.page("POST /pemulihan/catatan/{id}", (*visit).addUnseenNote, "addNote", casework.AddToCase)
}

func (v *visit) reviewCookie() string { return v.cookieName() + "-pemulihan" }

func (v *visit) reviewLinkPage() error {
	return v.show(ui.PageProps{Title: v.t("restore.title")}, linkCodeForm(v.t("restore.link"), formTo(access.ReviewPage)))
}

func (v *visit) openReviewLink() error {
	code := linkCodeIn(v.plain())
	v.sendCookie(v.reviewCookie(), code[:min(len(code), 100)])
	return v.to(reviewPath)
}

func (v *visit) showReview(f *ui.Form) error {
	state, err := v.cfg.People.RestoreReview(v.ctx, v.by)
	if err != nil {
		return err
	}
	var list []access.Entrance
	refusal := ""
	if code := v.cookieValue(v.reviewCookie()); state.Waits && code != "" {
		list, err = v.cfg.People.Entrances(v.ctx, v.by, code)
		if errors.Is(err, casework.Forbidden) {
			refusal = v.say(err)
		} else if err != nil {
			return err
		}
	}
	f.Action = reviewPath
	return v.show(ui.PageProps{Title: v.t("restore.title"), Form: f}, reviewBody(v, f, state, list, refusal))
}

func (v *visit) confirmReview() error {
	f := v.plain()
	answer := access.ReviewAnswer{Code: v.cookieValue(v.reviewCookie())}
	for _, kind := range access.EntranceKinds {
		answer.End = append(answer.End, f.Values[kind]...)
	}
	state, err := v.cfg.People.ConfirmReview(v.ctx, v.by, answer)
	if errors.Is(err, casework.Invalid) { // the other person was faster
		f.Words = v.t("restore.changed")
		return v.showReview(f)
	} else if err != nil {
		return err
	}
	v.sendCookie(v.reviewCookie(), "")
	if state.Waits {
		return v.done(nil, reviewPath, v.t("restore.done.first"))
	}
	return v.done(nil, reviewPath, v.t("restore.done"))
}

// addUnseenNote takes the note of a lead for a secret case that they may not read now.
func (v *visit) addUnseenNote() error {
	note := casework.Note{Kind: "progress", Text: v.plain().Trim("text-" + v.part("id")), Addendum: true} // the ledger may not be back yet
	_, err := v.cfg.Cases.AddNote(v.ctx, v.by, v.caseID(), note)
	return v.pressed(err, reviewPath, v.t("restore.noted"))
}

// entranceOptions are the entrances of one kind that the visitor can end.
func (v *visit) entranceOptions(list []access.Entrance, kind string) (options []ui.Option) {
	for _, e := range list {
		if e.Kind != kind || e.Own {
			continue
		}
		var roles, since string
		if slices.Contains([]string{"account", "team"}, kind) {
			roles = roleWords(v, e.Roles)
		}
		if !e.Since.IsZero() {
			since = v.t("restore.since", "time", words.Time(v.ctx, e.Since))
		}
		o := ui.Option{Value: e.ID, Label: words.Dotted(e.Who, e.What), Hint: words.Dotted(roles, since)}
		if o.Label == "" {
			o.Label, o.Hint = o.Hint, ""
		}
		options = append(options, o)
	}
	return options
}

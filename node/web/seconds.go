package web

import (
	"errors"

	"serasi/node/access"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// secondsPage lists what an admin IT may not do alone.
func (v *visit) secondsPage() error {
	all, err := v.cfg.People.Seconds(v.ctx, v.by)
	if err != nil {
		return err
	}
	var open, done []access.Second
	for _, s := range all {
		if s.Open(v.now()) && s.Confirmed.IsZero() {
			open = append(open, s)
		} else {
			done = append(done, s)
		}
	}
	done, next := pageOf(v, done, func(s access.Second) string { return s.ID })
	return v.show(ui.PageProps{Title: v.t("second.title"), Lead: v.t("second.what")}, secondsBody(v, open, done, next))
}

func (v *visit) answerSecond() error {
	yes := v.r.PostForm.Get("jawab") == "ya"
	s, err := v.cfg.People.AnswerSecond(v.ctx, v.by, v.part("tegas"), yes)
	if err != nil {
		return err
	}
	told := v.t("second.refused.done")
	switch {
	case yes && s.AskedBy != "" && s.Used.IsZero(): // asked by an earlier release
		told = v.t("second.confirmed.done", "name", s.Asker)
	case s.Code != "":
		told = v.t("second.code.done", "name", s.Asker, "owner", s.Name)
	case yes && s.Act == access.SecondKey:
		told = v.t("second.backups.done")
	case yes && s.AskedBy != "":
		told = v.t("second.carried.done")
	case yes:
		told = v.t("second.key.done")
	}
	return v.done(nil, "/penegasan", told)
}

// secondNote has all else that a confirmation gives an account.
func (v *visit) secondNote(s access.Second) string {
	renamed := ""
	if s.Change.Name != s.Name {
		renamed = s.Change.Name
	}
	return words.Dotted(renamed, s.Change.Login, roleWords(v, s.Roles), s.Change.Unit)
}

// waitsForSecond reports whether only a second person is missing.
func waitsForSecond(err error) bool {
	var s interface{ Second() bool }
	return errors.As(err, &s) && s.Second()
}

package accountui

import (
	"serasi/node/platform/access"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// secondsPage lists what an admin IT may not do alone.
func (v *pageRequest) secondsPage() error {
	all, err := v.Accounts.Seconds(v.Ctx, v.By)
	if err != nil {
		return err
	}
	var open, done []access.TwoPersonRequest
	for _, s := range all {
		if s.Open(v.Now()) && s.Confirmed.IsZero() {
			open = append(open, s)
		} else {
			done = append(done, s)
		}
	}
	done, rest := parts.PageOf(v.PageRequest, done, func(s access.TwoPersonRequest) string { return s.ID })
	return v.Show(ui.PageProps{Title: v.T("second.title"), Lead: v.T("second.what")}, secondsBody(v, open, done, rest))
}

func (v *pageRequest) answerSecond() error {
	yes := v.Request.PostForm.Get("jawab") == "ya"
	s, err := v.Accounts.AnswerSecond(v.Ctx, v.By, v.Part("tegas"), yes)
	if err != nil {
		return err
	}
	told := v.T("second.refused.done")
	switch {
	case yes && s.AskedBy != "" && s.Used.IsZero(): // asked by an earlier release
		told = v.T("second.confirmed.done", "name", s.Asker)
	case s.Code != "":
		told = v.T("second.code.done", "name", s.Asker, "owner", s.Name)
	case yes && s.Act == access.SecondKey:
		told = v.T("second.backups.done")
	case yes && s.AskedBy != "":
		told = v.T("second.carried.done")
	case yes:
		told = v.T("second.key.done")
	}
	return v.Done("/penegasan", told)
}

// secondNote has all else that a confirmation gives an account.
func (v *pageRequest) secondNote(s access.TwoPersonRequest) string {
	renamed := ""
	if s.Change.Name != s.Name {
		renamed = s.Change.Name
	}
	return i18n.Dotted(renamed, s.Change.Login, parts.RoleWords(v.PageRequest, s.Roles), s.Change.Unit)
}

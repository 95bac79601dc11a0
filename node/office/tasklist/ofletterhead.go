package tasklist

import (
	"net/url"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/directory"
)

// NewLetterhead is the kind of the task to enter a letterhead after the balai was renamed. Words holds the new name.
const NewLetterhead = "letterhead"

// ofLetterhead asks until the newest letterhead has the new name, or began after the renaming and lacks the old one.
func (r *reader) ofLetterhead(p directory.Profile) ([]AssignedTask, error) {
	old := directory.OldName{Name: p.ListedName()} // the first profile notes no earlier name
	if len(p.Earlier) > 0 {
		old = p.Earlier[0]
	}
	if old.Name == "" || p.Name == "" {
		return nil, nil
	}
	settings, err := stored.Row[letter.Settings](r.tx, table.Settings, domain.NodeOwner, letter.SettingsRow)
	if err != nil || len(settings.Heads) == 0 { // the default letterhead follows the name
		return nil, err
	}
	var head letter.Letterhead
	for _, h := range settings.Heads {
		if h.From >= head.From {
			head = h
		}
	}
	lines, _ := p.Nameplate().UpdateLetterhead(head.Lines, head.Place)
	text := strings.Join(lines, " ")
	hasOld := mentions(text, old.Name)
	onlyWithinOld := hasOld && mentions(old.Name, p.Name) && !mentions(p.Name, old.Name)
	isOlder := !old.Until.IsZero() && head.From < string(domain.DayOf(old.Until.In(r.cfg.Zone)))
	if mentions(text, p.Name) && !onlyWithinOld || !hasOld && !isOlder {
		return nil, nil
	}
	e := TaskItem{Kind: NewLetterhead, Words: p.Name, Since: old.Until, Path: "/surat/pengaturan?kop=" + url.QueryEscape(p.Name)}
	return []AssignedTask{{TaskItem: e, For: Assignees{Roles: chiefs, May: domain.SetUp}}}, nil
}

// mentions ignores letter case, spaces and punctuation.
func mentions(text, name string) bool {
	bare := strings.NewReplacer(" ", "", ".", "", ",", "", `"`, "", "“", "", "”", "")
	return strings.Contains(bare.Replace(strings.ToLower(text)), bare.Replace(strings.ToLower(name)))
}

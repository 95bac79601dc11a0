package web

import (
	"slices"

	"github.com/a-h/templ"

	"serasi/node/casework"
	"serasi/node/web/handbook"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// handbookRoutes answer at both ports. The public one has only the part for partners.
func (s *Site) handbookRoutes() {
	s.open("GET /bantuan", (*visit).handbookIndex, onlyHelp)
	s.open("GET /bantuan/cara/{tugas}", (*visit).handbookTask, onlyHelp)
	s.open("GET /bantuan/untuk/{pembaca}", (*visit).handbookPart, onlyHelp)
}

// ownReader is the visitor's part of the handbook. It is empty for whoever is not signed in.
func (v *visit) ownReader() handbook.Reader {
	if v.isPublic {
		return handbook.Partner
	}
	return handbook.ReaderWith(v.by.Roles)
}

// helpForPage is where the foot of this page leads. The pages of families have no such link.
func (v *visit) helpForPage() string {
	task := v.ownReader().TaskAt(v.pages[v.route].Path)
	switch {
	case v.isPublic && !handbook.Partner.Has(task):
		return ""
	case task == "":
		return "/bantuan"
	}
	return "/bantuan/cara/" + task
}

// openHandbook returns the parts that this port serves, the visitor's first. It also takes the
// language from the address, so that a look at the other one changes no setting.
func (v *visit) openHandbook() []handbook.Reader {
	v.useLanguage(casework.Language(v.query("bahasa")))
	own := v.ownReader()
	others := slices.DeleteFunc(slices.Clone(handbook.Readers), func(r handbook.Reader) bool { return v.isPublic || r.Name == own.Name })
	if own.Name == "" {
		return others
	}
	return append([]handbook.Reader{own}, others...)
}

// inHandbook is the address of a page of the handbook, in the language that was asked for.
func (v *visit) inHandbook(below string) string {
	if v.query("bahasa") == "" {
		return "/bantuan" + below
	}
	return "/bantuan" + below + "?bahasa=" + string(v.display.Lang)
}

func (v *visit) taskAddress(task string) string { return v.inHandbook("/cara/" + task) }

func (v *visit) taskLinks(tasks []string) (links []ui.NavItem) {
	for _, task := range tasks {
		links = append(links, ui.NavItem{Href: v.taskAddress(task), Label: handbook.Title(v.ctx, task)})
	}
	return links
}

// otherLanguage is the one in which the page is not.
func (v *visit) otherLanguage() string {
	if words.Lang(v.ctx) == casework.English {
		return string(casework.Indonesian)
	}
	return string(casework.English)
}

// showHandbook keeps the menu of a partner who is signed in.
func (v *visit) showHandbook(title string, body templ.Component) error {
	p := ui.PageProps{Title: title, OwnHead: true}
	if !v.isPublic {
		return v.show(p, body)
	}
	if c, err := v.r.Cookie(v.agentCookie()); err == nil {
		if agent, err := v.cfg.District.Desk().Agent(v.ctx, c.Value); err == nil {
			p = v.withAgentMenu(p, agent, c.Value, 0)
		}
	}
	return v.show(p, body)
}

func (v *visit) handbookIndex() error {
	parts := v.openHandbook()
	return v.showHandbook(v.t("help.title"), handbookIndexBody(v, parts))
}

func (v *visit) handbookTask() error {
	task, parts := v.part("tugas"), v.openHandbook()
	i := slices.IndexFunc(parts, func(r handbook.Reader) bool { return r.Has(task) })
	if i < 0 {
		return errNoPage
	}
	html, err := handbook.HTML(v.ctx, task, handbook.Place{Link: v.taskAddress})
	if err != nil {
		return err
	}
	return v.showHandbook(handbook.Title(v.ctx, task), handbookTaskBody(v, task, html, parts[i].After(task)))
}

// handbookPart is all tasks of one reader on one page, for printing.
func (v *visit) handbookPart() (err error) {
	parts := v.openHandbook()
	i := slices.IndexFunc(parts, func(r handbook.Reader) bool { return r.Name == v.part("pembaca") })
	if i < 0 {
		return errNoPage
	}
	part, html := parts[i], map[string]string{}
	place := handbook.Place{Depth: 1, Link: func(task string) string {
		if part.Has(task) {
			return "#" + task
		}
		return v.taskAddress(task)
	}}
	var contents []ui.NavItem
	for _, task := range part.Tasks() {
		contents = append(contents, ui.NavItem{Href: "#" + task, Label: handbook.Title(v.ctx, task)})
		if html[task], err = handbook.HTML(v.ctx, task, place); err != nil {
			return err
		}
	}
	return v.showHandbook(v.t("handbook.reader."+part.Name), handbookPartBody(v, part, contents, html))
}

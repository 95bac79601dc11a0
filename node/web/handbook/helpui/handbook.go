package helpui

import (
	"slices"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/handbook"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/ui"
)

// handbookRoutes answer at both ports. The public one has only the part for partners.
func handbookRoutes(r router) {
	r.Open("GET /bantuan", (*pageRequest).handbookIndex, web.OnlyHelp)
	r.Open("GET /bantuan/cara/{tugas}", (*pageRequest).handbookTask, web.OnlyHelp)
	r.Open("GET /bantuan/untuk/{pembaca}", (*pageRequest).handbookPart, web.OnlyHelp)
}

// openHandbook returns the parts that this port serves, the visitor's first. It also takes the
// language from the address, so that a look at the other one changes no setting.
func (v *pageRequest) openHandbook() []handbook.Reader {
	v.UseLanguage(domain.Language(v.Query("bahasa")))
	own := v.OwnReader()
	others := slices.DeleteFunc(slices.Clone(handbook.Readers), func(r handbook.Reader) bool { return v.PublicPort || r.Name == own.Name })
	if own.Name == "" {
		return others
	}
	return append([]handbook.Reader{own}, others...)
}

// inHandbook is the address of a page of the handbook, in the language that was asked for.
func (v *pageRequest) inHandbook(below string) string {
	if v.Query("bahasa") == "" {
		return "/bantuan" + below
	}
	return "/bantuan" + below + "?bahasa=" + string(v.Lang.Base())
}

func (v *pageRequest) taskAddress(task string) string { return v.inHandbook("/cara/" + task) }

func (v *pageRequest) taskLinks(tasks []string) (links []ui.NavItem) {
	for _, task := range tasks {
		links = append(links, ui.NavItem{Href: v.taskAddress(task), Label: handbook.Title(v.Ctx, task)})
	}
	return links
}

// otherLanguage is the one in which the page is not.
func (v *pageRequest) otherLanguage() string {
	if i18n.Lang(v.Ctx) == domain.English {
		return string(domain.Indonesian)
	}
	return string(domain.English)
}

// showHandbook keeps the menu of a partner who is signed in.
func (v *pageRequest) showHandbook(title string, body templ.Component) error {
	p := ui.PageProps{Title: title, OwnHead: true}
	if !v.PublicPort {
		return v.Show(p, body)
	}
	if c, err := v.Request.Cookie(referralparts.AgentCookie(v.PageRequest)); err == nil {
		if agent, err := v.Intake.Desk().Agent(v.Ctx, c.Value); err == nil {
			p = referralparts.WithAgentMenu(v.PageRequest, v.Intake, p, agent, c.Value, 0)
		}
	}
	return v.Show(p, body)
}

func (v *pageRequest) handbookIndex() error {
	parts := v.openHandbook()
	return v.showHandbook(v.T("help.title"), handbookIndexBody(v, parts))
}

func (v *pageRequest) handbookTask() error {
	task, parts := v.Part("tugas"), v.openHandbook()
	i := slices.IndexFunc(parts, func(r handbook.Reader) bool { return r.Has(task) })
	if i < 0 {
		return web.ErrNoPage
	}
	html, err := handbook.HTML(v.Ctx, task, handbook.Place{Link: v.taskAddress})
	if err != nil {
		return err
	}
	return v.showHandbook(handbook.Title(v.Ctx, task), handbookTaskBody(v, task, html, parts[i].After(task)))
}

// handbookPart is all tasks of one reader on one page, for printing.
func (v *pageRequest) handbookPart() (err error) {
	parts := v.openHandbook()
	i := slices.IndexFunc(parts, func(r handbook.Reader) bool { return r.Name == v.Part("pembaca") })
	if i < 0 {
		return web.ErrNoPage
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
		contents = append(contents, ui.NavItem{Href: "#" + task, Label: handbook.Title(v.Ctx, task)})
		if html[task], err = handbook.HTML(v.Ctx, task, place); err != nil {
			return err
		}
	}
	return v.showHandbook(v.T("handbook.reader."+part.Name), handbookPartBody(v, part, contents, html))
}

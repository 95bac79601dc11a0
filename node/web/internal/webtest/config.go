package webtest

import (
	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework/referral"
	"serasi/node/counter"
	"serasi/node/directory"
	"serasi/node/district"
	"serasi/node/exchange"
	"serasi/node/internal/caselist"
	"serasi/node/letter"
	"serasi/node/partner"
	"serasi/node/programme"
	"serasi/node/report"
	"serasi/node/request"
	"serasi/node/waits"
	"serasi/node/web"
	"serasi/node/web/accounts"
	"serasi/node/web/assessments"
	"serasi/node/web/casecare"
	"serasi/node/web/casefile"
	"serasi/node/web/centres"
	"serasi/node/web/family"
	"serasi/node/web/frontdesk"
	"serasi/node/web/help"
	"serasi/node/web/imports"
	"serasi/node/web/internal/healthparts"
	"serasi/node/web/letters"
	"serasi/node/web/nodeadmin"
	"serasi/node/web/partners"
	"serasi/node/web/privacy"
	"serasi/node/web/referrals"
	"serasi/node/web/reports"
	"serasi/node/web/requests"
	"serasi/node/web/today"
	"serasi/node/web/workshops"
	"serasi/node/workshop"
)

// Config is the server's Config and the services of all areas. A test may replace any of them.
type Config struct {
	web.Config

	Tasks     *waits.Index
	Imports   *exchange.Service
	Workshop  *workshop.Service
	Forms     *caseload.Forms
	Care      *caseload.Care
	Logins    *access.Sessions
	Handoffs  referrals.Handoffs
	Directory *directory.Directory
	Partners  *partner.Register
	District  *district.Register
	Requests  *request.Service
	Counter   *counter.Service
	Letters   *letter.Service
	Proposals *programme.Service
	Lists     *caselist.Service
	Reports   *report.Service
	Console   healthparts.Console
}

// Site serves all areas, because a saved form often leads to a page of another one.
func (c Config) Site() (*web.Site, error) {
	server := c.Config
	server.Handoffs, server.Imports, server.Workshop = c.Handoffs, c.Imports, workshops.ForMenu(c.Workshop)
	server.Waits = today.Tasks(c.Tasks)
	openHandoffs, _ := c.Console.(referral.OpenLister)
	server.Sections = append([]web.Section{
		accounts.Pages(c.Cases, c.People, c.Logins),
		nodeadmin.PagesWith(c.People, c.Console, openHandoffs),
		privacy.Pages(c.Cases, c.People, c.Partners, nil),
		casefile.Pages(c.Cases, c.Forms, c.Care, c.People, c.Tasks, c.Directory, c.Partners, c.Letters, c.Proposals, c.Reports),
		family.Pages(c.Cases, c.Care, c.People, c.Partners, c.Requests),
		casecare.Pages(c.Cases, c.Forms, c.Care, c.People, c.Tasks, c.Handoffs, c.Directory, c.Letters, c.Proposals),
		assessments.Pages(c.Cases, c.Forms, c.Care, c.People),
		frontdesk.Pages(c.Cases, c.Forms, c.Tasks, c.Directory, c.Partners, c.Requests, c.Counter, c.Reports),
		frontdesk.ListPages(c.Lists, c.Cases, c.Tasks, c.Directory, c.Requests, c.Imports),
		referrals.Pages(c.Cases, c.Care, c.Tasks, c.Handoffs, c.Directory, c.Partners, c.Letters),
		centres.Pages(c.Directory, c.Requests),
		partners.Pages(c.Cases, c.Directory, c.Partners, c.District, c.Requests, c.Imports),
		requests.Pages(c.Cases, c.Tasks, c.Handoffs, c.Directory, c.Partners, c.District, c.Requests, c.Reports),
		letters.Pages(c.Cases, c.Care, c.People, c.Tasks, c.Handoffs, c.Partners, c.Letters, c.Proposals),
		reports.Pages(c.People, c.Reports),
		imports.Pages(c.Cases, c.People, c.Imports),
		workshops.Pages(c.Cases, c.Care, c.Directory, c.Workshop),
		today.Pages(c.Cases, c.Care, c.Tasks, c.Directory, c.Letters, c.Reports, nil, c.Console),
		help.Pages(c.District, c.Letters),
	}, c.Sections...)
	return web.New(server)
}

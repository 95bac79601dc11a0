package webtest

import (
	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain/referral"
	"serasi/node/office/caselist"
	"serasi/node/office/frontdesk"
	"serasi/node/office/importexport"
	"serasi/node/office/publicrequest"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
	"serasi/node/referrals/programme"
	"serasi/node/web"
	"serasi/node/web/admin/accountui"
	"serasi/node/web/admin/clusterui"
	"serasi/node/web/care/careui"
	"serasi/node/web/care/workshopui"
	"serasi/node/web/cases/assessmentui"
	"serasi/node/web/cases/casefileui"
	"serasi/node/web/cases/familyui"
	"serasi/node/web/cases/letterui"
	"serasi/node/web/cases/privacyui"
	"serasi/node/web/handbook/helpui"
	"serasi/node/web/office/frontdeskui"
	"serasi/node/web/office/importexportui"
	"serasi/node/web/office/publicrequestui"
	"serasi/node/web/office/reportui"
	"serasi/node/web/office/tasklistui"
	"serasi/node/web/parts/healthparts"
	"serasi/node/web/referrals/directoryui"
	"serasi/node/web/referrals/handoffui"
	"serasi/node/web/referrals/partnerui"
)

// Config is the server's Config and the services of all areas. A test may replace any of them.
type Config struct {
	web.Config

	Tasks     *tasklist.Index
	Imports   *importexport.Service
	Workshop  *workshop.Service
	Forms     *caseload.Forms
	Care      *caseload.Care
	Logins    *access.Sessions
	Handoffs  handoffui.Handoffs
	Directory *directory.Directory
	Partners  *partner.Register
	District  *partnerintake.Register
	Requests  *publicrequest.Service
	Counter   *frontdesk.Service
	Letters   *letter.Service
	Proposals *programme.Service
	Lists     *caselist.Service
	Reports   *report.Service
	Console   healthparts.Console
}

// Site serves all areas, because a saved form often leads to a page of another one.
func (c Config) Site() (*web.Site, error) {
	server := c.Config
	server.Handoffs, server.Imports, server.Workshop = c.Handoffs, c.Imports, workshopui.ForMenu(c.Workshop)
	server.Waits = tasklistui.Tasks(c.Tasks)
	openHandoffs, _ := c.Console.(referral.OpenLister)
	server.Sections = append([]web.Section{
		accountui.Pages(c.Cases, c.People, c.Logins),
		clusterui.Pages(c.People, c.Console, openHandoffs),
		privacyui.Pages(c.Cases, c.People, c.Partners, nil),
		casefileui.Pages(c.Cases, c.Forms, c.Care, c.People, c.Tasks, c.Directory, c.Partners, c.Letters, c.Proposals, c.Reports),
		familyui.Pages(c.Cases, c.Care, c.People, c.Partners, c.Requests),
		careui.Pages(c.Cases, c.Forms, c.Care, c.People, c.Tasks, c.Handoffs, c.Directory, c.Letters, c.Proposals),
		assessmentui.Pages(c.Cases, c.Forms, c.Care, c.People),
		frontdeskui.Pages(c.Cases, c.Forms, c.Tasks, c.Directory, c.Partners, c.Requests, c.Counter, c.Reports),
		frontdeskui.ListPages(c.Lists, c.Cases, c.Tasks, c.Directory, c.Requests, c.Imports),
		handoffui.Pages(c.Cases, c.Care, c.Tasks, c.Handoffs, c.Directory, c.Partners, c.Letters),
		directoryui.Pages(c.Directory, c.Requests),
		partnerui.Pages(c.Cases, c.Directory, c.Partners, c.District, c.Requests, c.Imports),
		publicrequestui.Pages(c.Cases, c.Tasks, c.Handoffs, c.Directory, c.Partners, c.District, c.Requests, c.Reports),
		letterui.Pages(c.Cases, c.Care, c.People, c.Tasks, c.Handoffs, c.Partners, c.Letters, c.Proposals),
		reportui.Pages(c.People, c.Reports),
		importexportui.Pages(c.Cases, c.People, c.Imports),
		workshopui.Pages(c.Cases, c.Care, c.Directory, c.Workshop),
		tasklistui.Pages(c.Cases, c.Care, c.Tasks, c.Directory, c.Letters, c.Reports, nil, c.Console),
		helpui.Pages(c.District, c.Letters),
	}, c.Sections...)
	return web.New(server)
}

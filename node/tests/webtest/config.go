package webtest

import (
	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/domain/referral"
	"serasi/node/office/caselist"
	"serasi/node/office/frontdesk"
	"serasi/node/office/importexport"
	"serasi/node/office/publicrequest"
	"serasi/node/office/registers"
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
	Privacy   *privacy.Service
	Handoffs  handoffui.Handoffs
	Directory *directory.Directory
	Partners  *partner.Register
	District  *partnerintake.StaffService
	Requests  *publicrequest.Service
	Counter   *frontdesk.Service
	Letters   *letter.Service
	Proposals *programme.Service
	Lists     *caselist.Service
	Reports   *report.Service
	Registers *registers.Service
	Console   healthparts.Console
}

// Site serves all areas, because a saved form often leads to a page of another one.
func (c Config) Site() (*web.Site, error) {
	server := c.Config
	server.Handoffs, server.Imports, server.Workshop = c.Handoffs, c.Imports, workshopui.ForMenu(c.Workshop)
	server.TaskIndex = tasklistui.Tasks(c.Tasks)
	openHandoffs, _ := c.Console.(referral.OpenLister)
	server.Sections = append([]web.Section{
		accountui.Pages(accountui.Deps{Cases: c.Cases, Accounts: c.People, Sessions: c.Logins}),
		clusterui.Pages(clusterui.Deps{Accounts: c.People, Admin: c.Console, OpenHandoffs: openHandoffs}),
		privacyui.Pages(privacyui.Deps{Cases: c.Cases, Accounts: c.People, Privacy: c.Privacy, Partners: c.Partners}),
		casefileui.Pages(casefileui.Deps{
			Cases:      c.Cases,
			Forms:      c.Forms,
			Care:       c.Care,
			Accounts:   c.People,
			Tasks:      c.Tasks,
			Directory:  c.Directory,
			Partners:   c.Partners,
			Letters:    c.Letters,
			Programmes: c.Proposals,
			Registers:  c.Registers,
		}),
		familyui.Pages(familyui.Deps{Cases: c.Cases, Care: c.Care, Accounts: c.People, Partners: c.Partners, Requests: c.Requests}),
		careui.Pages(careui.Deps{
			Cases:      c.Cases,
			Forms:      c.Forms,
			Care:       c.Care,
			Accounts:   c.People,
			Tasks:      c.Tasks,
			Handoffs:   c.Handoffs,
			Directory:  c.Directory,
			Letters:    c.Letters,
			Programmes: c.Proposals,
		}),
		assessmentui.Pages(assessmentui.Deps{Cases: c.Cases, Forms: c.Forms, Care: c.Care, Accounts: c.People}),
		frontdeskui.Pages(frontdeskui.Deps{
			Cases:     c.Cases,
			Forms:     c.Forms,
			Tasks:     c.Tasks,
			Directory: c.Directory,
			Partners:  c.Partners,
			Requests:  c.Requests,
			FrontDesk: c.Counter,
			Reports:   c.Reports,
		}),
		frontdeskui.ListPages(frontdeskui.Deps{
			Lists:     c.Lists,
			Cases:     c.Cases,
			Tasks:     c.Tasks,
			Directory: c.Directory,
			Requests:  c.Requests,
			Imports:   c.Imports,
		}),
		handoffui.Pages(handoffui.Deps{
			Cases:     c.Cases,
			Care:      c.Care,
			Tasks:     c.Tasks,
			Handoffs:  c.Handoffs,
			Directory: c.Directory,
			Partners:  c.Partners,
			Letters:   c.Letters,
		}),
		directoryui.Pages(directoryui.Deps{Directory: c.Directory, Requests: c.Requests}),
		partnerui.Pages(partnerui.Deps{
			Cases:     c.Cases,
			Directory: c.Directory,
			Partners:  c.Partners,
			Intake:    c.District,
			Requests:  c.Requests,
			Imports:   c.Imports,
		}),
		publicrequestui.Pages(publicrequestui.Deps{
			Cases:     c.Cases,
			Tasks:     c.Tasks,
			Handoffs:  c.Handoffs,
			Directory: c.Directory,
			Partners:  c.Partners,
			Intake:    c.District,
			Requests:  c.Requests,
			Registers: c.Registers,
		}),
		letterui.Pages(letterui.Deps{
			Cases:      c.Cases,
			Care:       c.Care,
			Accounts:   c.People,
			Tasks:      c.Tasks,
			Handoffs:   c.Handoffs,
			Partners:   c.Partners,
			Letters:    c.Letters,
			Programmes: c.Proposals,
		}),
		reportui.Pages(reportui.Deps{Accounts: c.People, Reports: c.Reports, Registers: c.Registers}),
		importexportui.Pages(importexportui.Deps{Cases: c.Cases, Privacy: c.Privacy, Imports: c.Imports}),
		workshopui.Pages(workshopui.Deps{Cases: c.Cases, Care: c.Care, Directory: c.Directory, Workshop: c.Workshop}),
		tasklistui.Pages(tasklistui.Deps{
			Cases:     c.Cases,
			Care:      c.Care,
			Tasks:     c.Tasks,
			Directory: c.Directory,
			Letters:   c.Letters,
			Registers: c.Registers,
			Admin:     c.Console,
		}),
		helpui.Pages(helpui.Deps{Intake: c.District, Letters: c.Letters}),
	}, c.Sections...)
	return web.New(server)
}

package server

import (
	"context"
	"encoding/json"
	"fmt"

	"serasi/node/api/staffapi"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/answers"
	"serasi/node/office/batch"
	"serasi/node/office/caselist"
	"serasi/node/office/circular"
	"serasi/node/office/formedit"
	"serasi/node/office/frontdesk"
	"serasi/node/office/importexport"
	"serasi/node/office/publicrequest"
	"serasi/node/office/registers"
	"serasi/node/office/report"
	"serasi/node/office/report/national"
	"serasi/node/office/tasklist"
	"serasi/node/office/training"
	"serasi/node/referrals/custody"
	"serasi/node/web/office/answersui"
	"serasi/node/web/office/batchui"
	"serasi/node/web/office/circularui"
	"serasi/node/web/office/formeditui"
	"serasi/node/web/office/frontdeskui"
	"serasi/node/web/office/importexportui"
	"serasi/node/web/office/nationalui"
	"serasi/node/web/office/publicrequestui"
	"serasi/node/web/office/reportui"
	"serasi/node/web/office/tasklistui"
)

// officeServices are those of node/office.
type officeServices struct {
	formEditor     *formedit.Service
	tasks          *tasklist.Index
	registers      *registers.Service
	reports        *report.Service
	reportPreparer *report.Preparer
	lists          *caselist.Service
	imports        *importexport.Service
	national       *national.Service
	requests       *publicrequest.Service
	frontDesk      *frontdesk.Service
	circulars      *circular.Service
	answers        *answers.Service
	batches        *batch.Service
	training       *training.Mode
}

// openOffice opens the features of the folder that no earlier step needs.
func (n *Node) openOffice() error {
	return runSteps(n.openRegisters, n.openCirculars, n.openAnswers, n.openBatches)
}

func (n *Node) serveOffice() {
	forms, care := n.cases.Forms(), n.cases.Care()
	frontDeskDeps := frontdeskui.Deps{
		Cases: n.cases, Forms: forms, Tasks: n.tasks, Directory: n.directory, Partners: n.partners, Requests: n.requests,
		FrontDesk: n.frontDesk, Reports: n.reports, Lists: n.lists, Imports: n.imports,
	}
	n.serve(staffapi.CounterCalls(n.frontDesk), frontdeskui.Pages(frontDeskDeps))
	n.serve(staffapi.CaseListCalls(n.lists), frontdeskui.ListPages(frontDeskDeps))
	n.serve(staffapi.FormDraftCalls(n.formEditor), formeditui.Pages(formeditui.Deps{Editor: n.formEditor, Forms: forms}))
	n.serve(staffapi.DayCalls(n.tasks), tasklistui.Pages(tasklistui.Deps{
		Cases: n.cases, Care: care, Tasks: n.tasks, Directory: n.directory, Letters: n.letters, Registers: n.registers,
		Fieldwork: n.fieldwork, Admin: n.admin,
	}))
	n.serve(staffapi.ReportCalls(n.reports, n.registers, n.imports), reportui.Pages(reportui.Deps{
		Accounts: n.accounts, Reports: n.reports, Registers: n.registers,
	}))
	n.serve(staffapi.NationalCalls(n.national), nationalui.Pages(nationalui.Deps{National: n.national}))
	n.serve(
		staffapi.RequestCalls(n.handoffs, n.directory, n.partners, n.intake, n.registers, n.requests, n.tasks),
		publicrequestui.Pages(publicrequestui.Deps{
			Cases: n.cases, Tasks: n.tasks, Handoffs: n.handoffs, Directory: n.directory, Partners: n.partners,
			Intake: n.intake, Requests: n.requests, Registers: n.registers,
		}),
	)
	n.serve(staffapi.ImportCalls(n.imports), importexportui.Pages(importexportui.Deps{
		Cases: n.cases, Privacy: n.privacy, Imports: n.imports,
	}))
	n.serve(staffapi.CircularCalls(n.circulars), circularui.Pages(circularui.Deps{Circulars: n.circulars}))
	n.serve(staffapi.QuestionCalls(n.answers), answersui.Pages(answersui.Deps{Answers: n.answers}))
	n.serve(staffapi.BatchCalls(n.batches), batchui.Pages(batchui.Deps{
		Batches: n.batches, Care: care, Partners: n.partners, Programmes: n.programmes, Workshop: n.workshop, Registers: n.registers,
	}))
	n.serve(staffapi.TrainingCalls(n.training))
}

func (n *Node) openFormEditor() error {
	n.formEditor = formedit.New(n.folder.Base(), n.cases.Forms(), n.accounts.Tell)
	n.register(n.formEditor)
	return nil
}

// openTaskList opens the index of every user's tasks. It is a cache without tables or event handlers, so it is not registered.
func (n *Node) openTaskList() error {
	n.tasks = tasklist.Over(n.cases)
	if n.folder.Config.IsDemo() {
		// A demo has no holiday decree that anybody could type in. Its calendar still says that the dates are estimated.
		n.tasks.OmitDecreeTask()
	}
	return nil
}

// openReports opens the monthly reports and the case list.
func (n *Node) openReports() (err error) {
	f := n.folder
	n.reports, err = report.New(report.Config{
		Base:      f.Base(),
		Calendar:  caseload.CalendarOf,
		Notify:    n.accounts.Tell,
		BalaiName: n.BalaiName,
		Spread:    importexport.SheetWriter(f.Config.IsDemo()),
		Damaged:   f.DamagedCases,
	})
	if err != nil {
		return fmt.Errorf("reports: %w", err)
	}
	n.register(n.reports)
	n.tasks.UseReports(func(tx domain.Tx, month string) (bool, error) {
		return n.reports.IsBefore(context.Background(), tx, report.Period(month))
	})

	n.lists = caselist.New(caselist.Config{Base: f.Base(), Cases: n.cases, Tasks: n.tasks, Invented: f.Config.IsDemo()})
	n.register(n.lists)

	// The reports and the case list hold data of cases in memory, which an erasure must remove too.
	f.DB.AfterShred(func() {
		n.reports.Forget()
		n.lists.Refresh()
	})
	n.reportPreparer = &report.Preparer{Service: n.reports, Cases: n.index.Len, Log: f.Log}
	return nil
}

// openImports opens the import and export of tables.
func (n *Node) openImports() (err error) {
	f := n.folder
	n.imports, err = importexport.New(importexport.Config{
		Base:            f.Base(),
		Cases:           n.cases,
		Files:           f.DB,
		FindDuplicates:  f.CaseConfig(n.index).Index.Doubles,
		RemoveFromIndex: n.index.Remove,
		ExportCase:      n.cases.Export,
		Report:          n.reports.Get,
		ServedCases:     n.reports.Served,
		BalaiName:       n.BalaiName,
	})
	if err != nil {
		return fmt.Errorf("exchange: %w", err)
	}
	n.register(n.imports)
	return nil
}

// openNationalReport opens the sums of all balai's monthly reports.
func (n *Node) openNationalReport() (err error) {
	f := n.folder
	n.national, err = national.New(national.Config{
		Base:       f.Base(),
		Federation: f.ID.Federation.String(),
		Key:        f.ID.PrivateKey(),
		Members:    n.member,
		GoBetween:  n.member.GoBetween,
		Budget:     n.peerQueue.Budget(),
		Reports:    n.reports,
		KeyHistory: func(ctx context.Context) (json.RawMessage, error) { return custody.KeyHistory(ctx, n.member.Ledger()) },
		Directory:  n.directory.Roll,
		Spread:     importexport.SheetWriter(f.Config.IsDemo()),
		ReadSheets: importexport.ReadSheets,
		Poll:       5 * f.Config.Tuning.GossipInterval,
	})
	if err != nil {
		return fmt.Errorf("national: %w", err)
	}
	n.register(n.national)
	return nil
}

// openPublicRequests opens the requests that families send through the public port.
func (n *Node) openPublicRequests() (err error) {
	n.requests, err = publicrequest.New(publicrequest.Config{
		Base:      n.folder.Base(),
		Port:      n.publicPort,
		Way:       n.publicPort,
		Cases:     n.cases,
		Courier:   n.peerQueue,
		Poll:      2 * n.folder.Config.Tuning.GossipInterval,
		Directory: n.directory.All,
	})
	if err != nil {
		return fmt.Errorf("requests: %w", err)
	}
	n.register(n.requests)
	return nil
}

func (n *Node) openFrontDesk() (err error) {
	n.frontDesk, err = frontdesk.New(frontdesk.Config{Base: n.folder.Base(), Cases: n.cases, Requests: n.requests})
	if err != nil {
		return fmt.Errorf("counter: %w", err)
	}
	n.register(n.frontDesk)
	return nil
}

// openRegisters opens the registers of staff and complaints.
func (n *Node) openRegisters() error {
	n.registers = registers.New(n.folder.Base())
	n.register(n.registers)
	return nil
}

// openCirculars opens the signed notices that the federation officers send to all balai.
func (n *Node) openCirculars() error {
	n.circulars = circular.New(circular.Config{
		Base:        n.folder.Base(),
		Members:     n.member,
		Care:        n.cases.CareLists(),
		Notify:      n.accounts.Tell,
		AwaitLedger: n.member.Ledger().Fresh,
		Every:       n.folder.Config.Tuning.GossipInterval,
	})
	n.register(n.circulars)
	return nil
}

// openAnswers opens the counts that the ministry or a head asks all balai for.
func (n *Node) openAnswers() error {
	n.answers = answers.New(answers.Config{
		Base:      n.folder.Base(),
		Members:   n.member,
		Circulars: n.circulars,
		Lists:     n.lists,
		National:  n.national,
		Every:     25 * n.folder.Config.Tuning.GossipInterval,
	})
	n.register(n.answers)
	return nil
}

func (n *Node) openBatches() error {
	n.batches = batch.New(batch.Config{
		Base:              n.folder.Base(),
		Cases:             n.cases,
		Proposals:         n.programmes,
		Courses:           n.workshop,
		Matches:           n.lists.Matches,
		ReferralObstacles: n.handoffs.CaseObstacles,
		Actor:             n.accounts.Actor,
		CrashPoint:        n.folder.Config.Point,
	})
	n.register(n.batches)
	return nil
}

package server

import (
	"fmt"

	"serasi/node/api/staffapi"
	"serasi/node/care/fieldwork"
	"serasi/node/care/medicines"
	"serasi/node/care/outreach"
	"serasi/node/care/shift"
	"serasi/node/care/workshop"
	"serasi/node/web/care/careui"
	"serasi/node/web/care/fieldworkui"
	"serasi/node/web/care/outreachui"
	"serasi/node/web/care/shiftui"
	"serasi/node/web/care/workshopui"
)

// careServices are those of node/care.
type careServices struct {
	outreach  *outreach.Service
	workshop  *workshop.Service
	medicines *medicines.Service
	shifts    *shift.Service
	fieldwork *fieldwork.Service
}

// openCare opens the features of the folder that no earlier step needs.
func (n *Node) openCare() error {
	n.medicines = new(medicines.Over(n.cases))
	n.register(n.medicines)

	n.shifts = shift.New(n.folder.Base(), n.cases, n.handoffs.DisputeArrival)
	n.register(n.shifts)

	n.fieldwork = fieldwork.New(fieldwork.Config{Base: n.folder.Base(), Cases: n.cases, ForwardEntry: n.handoffs.ForwardEntry})
	n.register(n.fieldwork)
	return nil
}

func (n *Node) serveCare() {
	forms, care := n.cases.Forms(), n.cases.Care()
	n.serve(staffapi.CareCalls(n.cases, forms, care, n.letters, n.tasks), careui.Pages(careui.Deps{
		Cases: n.cases, Forms: forms, Care: care, Accounts: n.accounts, Tasks: n.tasks, Handoffs: n.handoffs,
		Directory: n.directory, Letters: n.letters, Programmes: n.programmes,
	}))
	n.serve(staffapi.OutreachCalls(n.outreach), outreachui.Pages(outreachui.Deps{Outreach: n.outreach}))
	n.serve(staffapi.WorkshopCalls(n.workshop), workshopui.Pages(workshopui.Deps{
		Cases: n.cases, Care: care, Directory: n.directory, Workshop: n.workshop,
	}))
	n.serve(staffapi.TravelSheetCalls(n.cases, &n.folder.Names))
	n.serve(staffapi.ShiftCalls(n.shifts, n.cases, n.accounts), shiftui.Pages(shiftui.Deps{
		Shifts: n.shifts, Cases: n.cases, Accounts: n.accounts, Tasks: n.tasks,
	}))
	n.serve(staffapi.FieldCalls(n.fieldwork), fieldworkui.Pages(fieldworkui.Deps{Fieldwork: n.fieldwork, Cases: n.cases, Lists: n.lists}))
}

func (n *Node) openOutreach() (err error) {
	n.outreach, err = outreach.New(outreach.Config{Base: n.folder.Base(), Cases: n.cases, Courier: n.peerQueue, Members: n.member.Codes})
	if err != nil {
		return fmt.Errorf("outreach: %w", err)
	}
	n.register(n.outreach)
	return nil
}

func (n *Node) openWorkshop() (err error) {
	n.workshop, err = workshop.New(workshop.Config{Base: n.folder.Base(), Cases: n.cases, Courier: n.peerQueue})
	if err != nil {
		return err
	}
	n.register(n.workshop)
	n.directory.AddSource(n.workshop.Describe)
	return nil
}

package simyear

import (
	"context"
	"errors"
	"fmt"

	"serasi/node/client"
	"serasi/node/server/bench/simyear/truth"
)

func (c *Clerk) eventEntries(f *caseFile, event truth.Event) []entry {
	day := event.Day
	switch event.Kind {
	case truth.Service:
		return c.serviceEntries(f, event)
	case truth.Assessment, truth.Reassessment:
		return []entry{onTime("assessment", day, with(f.assess, event.Score))}
	case truth.PlanApproval:
		return []entry{onTime("plan", day, with(f.plan, day))}
	default:
		return []entry{c.oftenLate(fmt.Sprintf("event of kind %d", event.Kind), day, with(f.addRecord, event))}
	}
}

func serviceOf(event truth.Event) client.Service {
	return client.Service{
		Day: event.Day.String(), Component: event.Component, Activity: event.Activity, Base: event.Base,
		Item: event.Item, Amount: event.Amount, Value: event.Rupiah,
	}
}

// addRecord enters an event that is one dated record.
func (f *caseFile) addRecord(ctx context.Context, event truth.Event) error {
	worker, day := f.worker(), event.Day.String()
	switch event.Kind {
	case truth.Service:
		return errOf(worker.AddService(ctx, f.id, serviceOf(event)))
	case truth.Conference:
		return errOf(worker.AddConference(ctx, f.id, client.Conference{
			Day: day, Place: "Ruang rapat", Topic: "Perkembangan PM", Decisions: "Layanan diteruskan.",
			People: []client.Participant{{Role: "pekerja sosial", Name: f.account().Name}, {Role: "psikolog", Name: "Psikolog Contoh"}},
		}))
	case truth.LateConsent:
		return f.addConsent(ctx, event.Day)
	case truth.Illness:
		return f.addIncident(ctx, client.Incident{Day: day, Kind: "sakit", Account: "Demam sejak pagi."})
	case truth.Violence:
		return f.addIncident(ctx, client.Incident{Day: day, Kind: "kekerasan", Account: "Didorong tetangga sampai jatuh."})
	case truth.NIKRecording:
		return errOf(worker.AddCivilPaper(ctx, f.id, client.CivilPaper{Kind: "nik", State: "direkam", Since: day}))
	case truth.NIKIssue:
		return errors.Join(
			errOf(worker.AddCivilPaper(ctx, f.id, client.CivilPaper{Kind: "nik", State: "terbit", Since: day})),
			errOf(worker.AddClaims(ctx, f.id, client.AddClaimsInput{Claims: []client.ClaimInput{stated("nik", f.Person.NIK)}})),
		)
	case truth.ProgrammeProposal:
		return errOf(worker.AddProgramme(ctx, f.id, client.Programme{Code: "PBI-JK", State: "diusulkan", Seen: day}))
	case truth.ProgrammeGrant:
		return errOf(worker.AddProgramme(ctx, f.id, client.Programme{Code: "PBI-JK", State: "diterima", Seen: day}))
	case truth.AftercareVisit:
		return errOf(worker.AddVisit(ctx, f.id, client.Visit{Day: day, Way: "telepon", Month: event.AfterMonths, Condition: "Sehat."}))
	default:
		return errors.New("this kind of event is no record")
	}
}

func (f *caseFile) addIncident(ctx context.Context, in client.Incident) error {
	in.Done = "Diperiksa di puskesmas."
	saved, err := f.worker().AddCaseIncident(ctx, f.id, in)
	if err != nil {
		return err
	}
	return errOf(f.worker().HandleIncident(ctx, f.id, saved.ID, client.IncidentHandling{Done: in.Done}))
}

func (f *caseFile) plan(ctx context.Context, day truth.Day) error {
	plan, err := f.worker().EditPlan(ctx, f.id, 0, client.PlanHead{WithPerson: true, WithFamily: true})
	if err != nil {
		return err
	}
	plan, err = f.worker().AddGoal(ctx, f.id, plan.Version, client.PlanGoal{
		Problem: "Perlu bantuan sehari-hari", Aim: "Merawat diri tanpa dibantu", Component: "K2", Activity: "perawatan diri (ADL)",
		Base: "harian", From: day.String(), Until: (day + 420).String(),
	})
	if err != nil {
		return err
	}
	return errOf(f.office.supervisor().ApprovePlan(ctx, f.id, plan.Version))
}

func (c *Clerk) provisionEntries(f *caseFile) (list []entry) {
	if d := f.Device; d != nil {
		step := c.provisionSteps(f, "alat bantu", "kursi roda")
		list = append(list, step("diminta", d.Asked), step("dibuat", d.Made), step("diserahkan", d.Delivered))
	}
	if t := f.Training; t != nil {
		step, work := c.provisionSteps(f, "vokasional", "menjahit"), "bekerja"
		if t.OwnBusiness {
			work = "usaha"
		}
		list = append(list, step("mengikuti", t.Began), step("lulus", t.Passed), step(work, t.Employed))
	}
	return list
}

// provisionSteps returns a maker of entries for one record. The first entry adds the record, and later ones edit it.
func (c *Clerk) provisionSteps(f *caseFile, kind, item string) func(state string, day truth.Day) entry {
	var saved client.RecordProvision
	return func(state string, day truth.Day) entry {
		return c.oftenLate(kind+" "+state, day, func(ctx context.Context) (err error) {
			in := client.Provision{Kind: kind, Item: item, State: state, Since: day.String(), Asked: saved.Data.Asked}
			if saved.ID == "" {
				saved, err = f.worker().AddProvision(ctx, f.id, in)
			} else {
				saved, err = f.worker().EditProvision(ctx, f.id, saved.ID, saved.Version, in)
			}
			return err
		})
	}
}

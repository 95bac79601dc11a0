package simyear

import (
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/node/client"
	"serasi/node/server/bench/simyear/truth"
)

// A caseFile is an episode with what the node has answered about it.
type caseFile struct {
	*truth.Episode
	office  *office
	mistake Mistake
	id      string
}

func (f *caseFile) account() Account       { return f.office.Workers[f.Worker] }
func (f *caseFile) worker() *client.Client { return f.office.As(f.account().Login) }

// atVersion makes a call that needs the version of the case.
func atVersion[T any](ctx context.Context, f *caseFile, call func(context.Context, string, uint64, T) (client.Case, error), in T) error {
	file, err := f.worker().GetCase(ctx, f.id)
	if err != nil {
		return err
	}
	return errOf(call(ctx, f.id, file.Case.Version, in))
}

// episodeEntries lists the entries of one episode. Those of one day are in their order.
func (c *Clerk) episodeEntries(f *caseFile) []entry {
	list := c.arrivalEntries(f)
	for _, event := range f.Events {
		list = append(list, c.eventEntries(f, event)...)
	}
	list = append(list, c.provisionEntries(f)...)
	for _, t := range c.year.Transfers {
		if t.From == f.Episode {
			list = append(list, c.transferEntries(t)...)
		}
	}
	return slices.Concat(list, c.exitEntries(f), c.mistakeEntries(f))
}

func (c *Clerk) arrivalEntries(f *caseFile) (list []entry) {
	if f.Arrival == truth.InRegister {
		return nil
	}
	if f.Arrival != truth.ByTransfer {
		list = append(list, c.oftenLate("registration", f.Came, func(ctx context.Context) error {
			return f.register(ctx, c.earlierCase(f))
		}))
		list = append(list, c.oftenLate("consent", f.Admitted, with(f.addConsent, f.Admitted)))
	}
	if f.Resident {
		list = append(list, c.oftenLate("bed", f.Admitted, with(f.giveBed, f.Admitted)))
	}
	if f.Person.Members > 0 && f.Arrival != truth.ByTransfer {
		list = append(list, c.oftenLate("household", f.Admitted, f.addMembers))
	}
	return list
}

func (c *Clerk) earlierCase(f *caseFile) string {
	if f.Arrival != truth.Readmitted {
		return ""
	}
	all := f.Person.Episodes
	return c.CaseID(all[slices.Index(all, f.Episode)-1])
}

func stated(kind, value string) client.ClaimInput {
	return client.ClaimInput{Kind: kind, Value: value, Standing: "stated"}
}

// register opens the case and notes the rapid assessment.
func (f *caseFile) register(ctx context.Context, earlierCase string) error {
	p := f.Person
	in := client.IntakeInput{
		Again: earlierCase, At: f.Came.At(openingHour), Urgency: "normal", Basis: "public task", Mode: "OSS", Source: f.Source,
		Cluster: p.Cluster, PPKS: []string{p.Category}, Ragam: p.Disabilities, Need: "Pendampingan agar dapat hidup mandiri.",
		Claims: []client.ClaimInput{
			stated("name", p.Name), stated("sex", p.Sex), stated("born", p.Born.String()), stated("region", p.Regency.Code),
			stated("address", "Desa "+p.Village),
		},
	}
	in.Claims = slices.DeleteFunc(in.Claims, func(c client.ClaimInput) bool { return c.Value == "" || c.Value == "Desa " })
	if f.Balai.Careless {
		in.Mode, in.Cluster, in.Need = "", "", ""
	}
	if p.NIKSince <= f.Came {
		in.Claims = append(in.Claims, stated("nik", p.NIK))
	}
	if f.mistake == WrongDetails {
		in.Claims[0].Value += "h"
		in.Cluster = "kbk"
		if p.Cluster == in.Cluster {
			in.Cluster = "rentan"
		}
	}
	opened, err := f.worker().OpenCase(ctx, in)
	if err != nil {
		return err
	}
	f.id = opened.Case.ID
	responded := in.At.Add(time.Duration(f.ResponseHours) * time.Hour)
	return errOf(f.worker().AddNote(ctx, f.id, client.NoteInput{Kind: "rapid assessment", At: responded, Text: "Keadaan umum baik."}))
}

func (f *caseFile) addConsent(ctx context.Context, day truth.Day) error {
	in := client.ConsentInput{
		At: day.At(entryHour - 1), Scope: "processing", Purpose: "Layanan rehabilitasi sosial", How: "written", GivenBy: "person",
	}
	if f.Person.AgeOn(day) < 18 {
		in.GivenBy, in.Name = "guardian", "Wali Contoh"
	}
	return errOf(f.worker().AddConsent(ctx, f.id, in))
}

func (f *caseFile) giveBed(ctx context.Context, from truth.Day) error {
	return errOf(f.worker().Admit(ctx, f.id, client.Admission{Bed: f.office.beds[f.Ward][f.Bed], From: from.String()}))
}

func (f *caseFile) addMembers(ctx context.Context) error {
	for i := range f.Person.Members {
		member := client.HouseholdMember{Name: fmt.Sprintf("Anggota Contoh %c", 'A'+i), Role: "relative", Since: f.Admitted.String()}
		if _, err := f.worker().AddHouseholdMember(ctx, f.id, member); err != nil {
			return err
		}
	}
	return nil
}

func (c *Clerk) exitEntries(f *caseFile) []entry {
	switch {
	case f.Left < c.year.First || f.Left == truth.Never || f.Exit == truth.Transferred && !f.OnPaper:
		return nil
	case f.Exit == truth.Settled:
		in := settlement
		in.Day = f.Left.String()
		settle := func(ctx context.Context) error { return atVersion(ctx, f, f.worker().SettleCase, in) }
		return []entry{c.oftenLate("help on the spot", f.Left, settle)}
	case f.Exit == truth.Died: // the case stays open for the burial, and is closed without a day
		closed := f.Left + c.between(15, 25)
		return []entry{
			c.oftenLate("death", f.Left, with(f.recordDeath, f.Left)),
			onTime("closure", closed, with(f.discharge, closure(truth.Died, closed))),
		}
	case f.mistake == WrongReason:
		return []entry{onTime("closure", f.Left, with(f.discharge, closure("lainnya", f.Left)))}
	}
	return []entry{c.oftenLate("closure", f.Left, with(f.discharge, closure(f.Exit, f.Left)))}
}

func (f *caseFile) recordDeath(ctx context.Context, day truth.Day) error {
	return errOf(f.worker().RecordDeath(ctx, f.id, client.DeathReport{Day: day.String()}))
}

func closure(why truth.Exit, day truth.Day) client.Discharge {
	return client.Discharge{
		Reason: string(why), Day: day.String(), Outcome: "sebagian", Destination: "Keluarga", After: "Dihubungi setelah tiga dan enam bulan.",
	}
}

// discharge gives the open goal of the plan its result, and closes the case.
func (f *caseFile) discharge(ctx context.Context, in client.Discharge) error {
	file, err := f.worker().GetPlan(ctx, f.id)
	if err != nil {
		return err
	}
	planned := in.Reason != string(truth.Died) && in.Reason != string(truth.Absconded)
	if plan := file.Plan.Current; planned && plan != nil && plan.Data.Goals[0].Outcome == "" {
		result := client.GoalResult{Outcome: "tercapai", Result: "Dapat merawat diri sendiri."}
		if _, err := f.worker().EndGoal(ctx, f.id, plan.Data.Goals[0].ID, plan.Version, result); err != nil {
			return err
		}
	}
	return errOf(f.worker().DischargeCase(ctx, f.id, file.Case.Version, in))
}

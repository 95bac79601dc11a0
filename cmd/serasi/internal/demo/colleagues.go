package demo

import (
	"context"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// beginOwnPart gives a profession of the first balai the work that only it does.
func (d *Cluster) beginOwnPart(ctx context.Context, role, user string) error {
	switch role {
	case "psikolog":
		return d.askPsychologist(ctx, user)
	case nurse:
		return d.hireNurse(ctx, user)
	case "pengasuh":
		return d.joinHouse(ctx, role, user)
	case "terapis":
		return d.planTherapy(ctx, user)
	}
	return nil
}

func (d *Cluster) askPsychologist(ctx context.Context, user string) error {
	lead, id := d.As(d.State.Nodes[0].Code, Worker), d.State.Cases["srk-arif"]
	sheet, err := lead.BeginSheet(ctx, id, client.BeginSheetInput{Form: "F3"})
	if err == nil {
		question := "Arif tidak mau ke sekolah sejak sering digendong. Apakah PM perlu konseling?"
		_, err = lead.AskForSection(ctx, id, sheet.ID, client.NewSectionRequest{Section: "psikologis", To: user, Question: question})
	}
	return err
}

func (d *Cluster) planTherapy(ctx context.Context, user string) error {
	code, id, now := d.State.Nodes[0].Code, d.State.Cases["srk-salsa"], d.now().In(format.WIB)
	plan, err := d.As(code, Worker).AddGoal(ctx, id, 0, client.PlanGoal{
		Problem: "Belum dapat duduk sendiri.", Aim: "Duduk sendiri selama makan", Component: "K4a", Activity: "Latihan duduk", Base: "residensial",
		Lead: user, From: now.Format(time.DateOnly), Until: now.AddDate(0, 2, 0).Format(time.DateOnly), Sessions: 16,
	})
	if err == nil {
		plan, err = d.As(code, Worker).EditPlan(ctx, id, plan.Version, client.PlanHead{WithFamily: true})
	}
	if err == nil {
		_, err = d.As(code, Head).ApprovePlan(ctx, id, plan.Version)
	}
	return err
}

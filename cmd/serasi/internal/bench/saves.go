package bench

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/server/bench"
)

func (a Commands) benchCases() *cobra.Command {
	var beside string
	short := a.T("membuka kasus di antara 20.000, dengan pencarian data ganda", "opening cases among 20,000, with the search for duplicates")
	cmd := a.benchOne("cases", "1,16,64", short, func(b bench.Bench, ctx context.Context, writers []int) error {
		if err := b.Cases(ctx, writers); err != nil {
			return err
		}
		if err := a.openThroughREST(ctx, b, writers, "open a case through REST", ""); err != nil || beside == "" {
			return err
		}
		program, err := filepath.Abs(beside)
		if err != nil {
			return err
		}
		return a.openThroughREST(ctx, b, writers, "the same with the other program", program)
	})
	cmd.Flags().StringVar(&beside, "beside", "",
		a.T("berkas program serasi lain, untuk angka REST", "file of another serasi program, for REST"))
	return cmd
}

// openThroughREST measures a node in a process of its own. Each request has an Idempotency-Key. program "" is this one.
func (a Commands) openThroughREST(ctx context.Context, b bench.Bench, writers []int, name, program string) error {
	_, err := a.withFleet(ctx, b.Dir, 1, "lan", func(f *Fleet) ([]finding, error) {
		o := &benchOffice{Fleet: f, only: f.State.Nodes[0]}
		if err := o.fillInvented(ctx, b.CasesBefore()); err != nil {
			return nil, err
		}
		if program != "" {
			f.UseProgram(func(string) string { return program })
		}
		if err := o.startUp(ctx); err != nil {
			return nil, err
		}
		worker := f.As(o.only.Code, demo.Worker)
		worker.HTTP = &http.Client{Timeout: time.Minute, Transport: &http.Transport{MaxIdleConnsPerHost: slices.Max(writers)}}
		defer worker.HTTP.CloseIdleConnections()
		return nil, b.OpenThrough(ctx, name, writers, func(ctx context.Context, in domain.Intake) error {
			_, err := worker.OpenCase(ctx, intakeInput(in))
			return err
		})
	})
	return err
}

// fillInvented leaves the node stopped.
func (o *benchOffice) fillInvented(ctx context.Context, cases int) error {
	failed := o.CreateAllAccounts(ctx, o.only)
	if err := errors.Join(failed, o.StopAll()); err != nil {
		return err
	}
	cfg, err := o.Prepare(o.only)
	if err != nil {
		return err
	}
	return bench.FillInvented(ctx, cfg, cases)
}

func intakeInput(in domain.Intake) client.IntakeInput {
	out := client.IntakeInput{
		Mode: string(in.Mode), Cluster: in.Cluster, PPKS: in.PPKS, Ragam: in.Ragam,
		Urgency: string(in.Urgency), Basis: string(in.Basis), Source: in.Source, Need: in.Need,
	}
	for _, c := range in.Claims {
		out.Claims = append(out.Claims, client.ClaimInput{Kind: string(c.Kind), Value: c.Value, Standing: string(c.Standing), Source: c.Source})
	}
	return out
}

// timeSaves opens cases and writes a note in each, one request after the other, as a program does.
func (o *benchOffice) timeSaves(ctx context.Context) ([]finding, error) {
	const cases = 25
	worker := o.Session(o.only.Code, demo.Worker)
	var took []float64
	for range cases {
		began := time.Now()
		opened, err := worker.OpenCase(ctx, o.anyIntake())
		if err != nil {
			return nil, err
		}
		between := time.Now()
		if _, err := worker.AddNote(ctx, opened.Case.ID, client.NoteInput{Kind: "progress", Text: "Latihan berjalan"}); err != nil {
			return nil, err
		}
		took = append(took, between.Sub(began).Seconds()*1000, time.Since(between).Seconds()*1000)
	}
	return []finding{{"a save through REST, p50", middle(took), "ms", fmt.Sprintf("%d new cases, and a note in each", cases)}}, nil
}

package bench

import (
	"context"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
)

// prepare enters the people, gives both ends their backup peers, and leaves all nodes stopped.
func (r *manyRun) prepare(ctx context.Context) (cases []string, _ error) {
	if err := poll.InParallel(r.ends(), func(n *demo.Node) error { return r.CreateAllAccounts(ctx, n) }); err != nil {
		return nil, err
	}
	cases = make([]string, r.people)
	err := eachAtOnce(ctx, r.people, func(ctx context.Context, i int) (err error) {
		cases[i], err = r.enterPerson(ctx, i)
		return err
	})
	if err != nil {
		return nil, err
	}
	if err := r.fillArchive(ctx); err != nil {
		return nil, err
	}
	if err := poll.InParallel(r.ends(), func(n *demo.Node) error { return r.chooseBackupPeers(ctx, n) }); err != nil {
		return nil, err
	}
	if err := r.awaitBackups(ctx, time.Time{}); err != nil {
		return nil, err
	}
	return cases, r.StopAll()
}

// eachAtOnce calls do with each number below n, so many at once that they share commits.
func eachAtOnce(ctx context.Context, n int, do func(ctx context.Context, i int) error) error {
	calls, ctx := errgroup.WithContext(ctx)
	calls.SetLimit(8)
	for i := range n {
		calls.Go(func() error { return do(ctx, i) })
	}
	return calls.Wait()
}

// enterPerson opens a case with three notes, a medicine and its scans.
func (r *manyRun) enterPerson(ctx context.Context, i int) (string, error) {
	s, err := r.NewSending(ctx, r.from.Code, r.to.Code, i)
	if err != nil {
		return "", err
	}
	worker := r.As(s.from, demo.Worker)
	for range 3 {
		if _, err := worker.AddNote(ctx, s.id, client.NoteInput{Kind: "progress", Text: "Latihan berjalan di halaman"}); err != nil {
			return "", err
		}
	}
	medicine := client.NewPrescription{Name: "Metformin 500 mg", Dose: "1 tablet", Times: []string{"07:00"}, Prescriber: "dokter puskesmas"}
	if _, err := worker.AddMedicine(ctx, s.id, medicine); err != nil {
		return "", err
	}
	for range r.scans {
		if _, err := r.AttachTo(ctx, s, r.scanKB*1000); err != nil {
			return "", err
		}
	}
	return s.id, nil
}

func (r *manyRun) fillArchive(ctx context.Context) error {
	const documentsACase = 50
	return eachAtOnce(ctx, (r.archive+documentsACase-1)/documentsACase, func(ctx context.Context, i int) error {
		s, err := r.NewSending(ctx, r.from.Code, "", r.people+i)
		if err != nil {
			return err
		}
		for range min(documentsACase, r.archive-i*documentsACase) {
			if _, err := r.AttachTo(ctx, s, 1000); err != nil {
				return err
			}
		}
		return nil
	})
}

func (r *manyRun) chooseBackupPeers(ctx context.Context, n *demo.Node) error {
	admin := r.As(n.Code, demo.Admin)
	chosen := []string{r.State.Nodes[3].Code, r.State.Nodes[4].Code}
	err := poll.Within(ctx, patience, "the backup peers of "+n.Code, func() (bool, error) {
		k, err := admin.ListKeepers(ctx)
		return slices.Contains(k.Candidates, chosen[0]) && slices.Contains(k.Candidates, chosen[1]), err
	})
	if err != nil {
		return err
	}
	if _, err := r.As(n.Code, demo.Head).ChooseKeepers(ctx, client.KeeperChoice{Chosen: chosen}); err != nil {
		return fmt.Errorf("%s: %w", n.Code, err)
	}
	_, _, err = r.FirstBackup(ctx, n)
	return err
}

// visitors signs in another caseworker at each end, who leads one case that is not transferred.
func (r *manyRun) visitors(ctx context.Context) (all []*benchVisitor, _ error) {
	if !r.withStaff {
		return nil, nil
	}
	for _, n := range r.ends() {
		const login = "petugas"
		if err := r.hireWithCase(ctx, n, login); err != nil {
			return nil, err
		}
		v, err := (&benchOffice{Fleet: r.Fleet, only: n}).signIn(ctx, login, ownList)
		if err != nil {
			return nil, err
		}
		all = append(all, v)
	}
	return all, nil
}

func (r *manyRun) hireWithCase(ctx context.Context, n *demo.Node, login string) error {
	first := demo.NewPassword()
	account := client.NewUser{Login: login, Name: login, Roles: []string{demo.Worker}, Unit: "layanan", Password: first}
	user, err := r.As(n.Code, demo.Admin).CreateUser(ctx, account)
	if err != nil {
		return err
	}
	c := r.As(n.Code, "")
	signIn := func(password string) error {
		c.Token = ""
		issued, err := c.SignIn(ctx, client.SignInInput{Login: login, Password: password})
		c.Token = issued.Token
		return err
	}
	if err := signIn(first); err != nil {
		return err
	}
	// Outside a rehearsal, everybody chooses their own password before the first page.
	if err := c.SetPassword(ctx, user.ID, client.SetPasswordInput{Old: first, Password: r.State.Password}); err != nil {
		return err
	}
	if err := signIn(r.State.Password); err != nil {
		return err
	}
	claims := []client.ClaimInput{{Kind: "name", Value: "Warga Tetap", Standing: "stated"}}
	_, err = c.OpenCase(ctx, client.IntakeInput{Urgency: "normal", Basis: "vital interest", Claims: claims})
	return err
}

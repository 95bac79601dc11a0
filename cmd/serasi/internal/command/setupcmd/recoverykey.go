package setupcmd

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/client"
	"serasi/node/cluster/health"
)

// ensureRecoveryKey makes the first recovery key, or has the one in force typed back. It asks the node for its key,
// because the readiness list of a node that has just started may not know yet that there is none.
func (s *setup) ensureRecoveryKey(ctx context.Context) error {
	now, err := nodeconfig.Load(s.App, s.Cmd)
	if err != nil {
		return err
	}
	if now.NoCases {
		return nil
	}
	key, err := s.api.GetRecoveryKey(ctx)
	if err != nil {
		return err
	}
	if key.Fingerprint != "" {
		return s.whenOpen(health.ItemRecoveryKey, func(ctx context.Context) error { return s.checkSheet(ctx, key) })(ctx)
	}
	s.heading(s.T("Kunci pemulihan, untuk cadangan", "The recovery key, for backups"))
	if s.NoInput {
		return s.askForFirstKey(ctx)
	}
	s.hasChanged = true
	ctx, stop := cli.UntilHangUp(ctx)
	defer stop()
	sheet, err := backupcmd.New(s.App).ReplaceSheet(ctx, s.api, key, s.in.sheet)
	return errors.Join(err, sheet.Discard())
}

func (s *setup) checkSheet(ctx context.Context, key client.RecoveryKey) error {
	atHand, err := s.askYes(s.T("Kunci pemulihan dari brankas ada di tangan Anda?", "Do you have the recovery key from the safe at hand?"))
	if err != nil {
		return err
	}
	if !atHand {
		return nil
	}
	s.hasChanged = true
	return backupcmd.New(s.App).CheckSheet(ctx, s.api, key)
}

// askForFirstKey leaves the wait for the head to awaitKeyConfirmation, so that the other steps come first.
func (s *setup) askForFirstKey(ctx context.Context) error {
	status, err := s.api.NodeStatus(ctx)
	if err != nil {
		return err
	}
	unconfirmed, isNew, err := backupcmd.New(s.App).AskForFirstKey(ctx, s.api, status.Balai, s.in.sheet)
	s.unconfirmed, s.hasChanged = unconfirmed, s.hasChanged || isNew
	return err
}

func (s *setup) awaitKeyConfirmation(ctx context.Context) error {
	if s.unconfirmed == "" {
		return nil
	}
	err := backupcmd.New(s.App).AwaitConfirmation(ctx, s.api, s.unconfirmed, s.in.wait)
	if !errors.Is(err, backupcmd.ErrUnconfirmed) {
		return err
	}
	words := s.T("Kepala balai mengonfirmasi kunci pemulihan di halaman Konfirmasi.",
		"The head confirms the recovery key on the page Confirmations.")
	s.todo = append(s.todo, task{ID: taskConfirmKey, Step: words, Command: s.CommandLine("second", "confirm")})
	return nil
}

// setFirstKeyOffline stops the node for a moment if it has no recovery key, because only an IT admin can set one while it runs.
func (s *setup) setFirstKeyOffline(ctx context.Context) error {
	var item health.ReadinessItem
	late := exit.New(s.T("server tidak dapat membaca kunci pemulihannya", "the node cannot read its recovery key"))
	err := poll.Every(ctx, checkupLife, time.Minute, late, func() (_ bool, err error) {
		item, err = s.item(ctx, health.ItemRecoveryKey)
		return item.State != health.ItemUnknown, err
	})
	if err != nil {
		return err
	}
	if hasKey := item.Holds() || item.Command == "serasi recovery check"; hasKey {
		return nil
	}
	checkup, err := s.checkup(ctx)
	if err != nil {
		return err
	}
	if !s.canStopNode(ctx) { // the key stays on the list, and the run after the IT admin's first sign-in makes it
		return nil
	}
	if err := backupcmd.New(s.App).NeedSheetFile(s.in.sheet); err != nil {
		return err
	}
	if err := s.stopNode(); err != nil {
		return err
	}
	s.hasChanged = true
	step := []string{"init", "--in-place", "--first-key", "--code=" + string(checkup.Balai), "--sheet=" + s.in.sheet}
	err = s.RunStep(ctx, slices.Concat(step, nodeconfig.TypedFlags(s.Cmd))...)
	notStarted := s.startNode(ctx) // also after a failure, because this run has stopped the node
	return errors.Join(err, notStarted)
}

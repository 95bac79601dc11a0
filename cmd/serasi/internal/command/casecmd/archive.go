package casecmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/client"
)

func (a Commands) caseArchive() *cobra.Command {
	var job archiveJob
	command := a.SignedInCommand("archive FOLDER",
		a.T("Simpan tiap kasus sebagai ZIP yang terbaca tanpa SERASI", "Save every case as a ZIP that is readable without SERASI"),
		func(ctx context.Context, c *client.Client, args []string) error {
			job.dir = args[0]
			for { // a proof of identity lasts five minutes, and a large balai needs several
				before := job.done
				err := a.WithStepUp(ctx, c, func(c *client.Client) error { return a.archiveRest(ctx, c, &job) })
				if !cli.NeedsStepUp(err) || job.done == before {
					return err
				}
				if !a.Interactive() {
					a.Tell("%s", a.T("Masuk lagi, lalu ulangi dengan --continue.", "Sign in again, then repeat this with --continue."))
					return err
				}
			}
		})
	command.Flags().BoolVar(&job.keepSaved, "continue", false,
		a.T("lewati kasus yang arsipnya sudah ada di folder", "skip the cases whose archive is already in the folder"))
	return command
}

// An archiveJob remembers how far it has come, so that it goes on after a new sign-in.
type archiveJob struct {
	dir       string
	keepSaved bool
	cards     []client.Card
	done      int
	refusals  []error
}

func (job *archiveJob) save(ctx context.Context, c *client.Client, card client.Card) error {
	// The id keeps two cases apart if a restore has given them one number.
	path := filepath.Join(job.dir, filepath.Base("kasus-"+card.Number+"-"+card.ID+".zip"))
	if _, err := os.Stat(path); err == nil && job.keepSaved {
		return nil
	}
	return saveArchive(ctx, c, card, path)
}

// archiveRest goes on after a case that may not be exported, such as a restricted one, and then fails.
func (a Commands) archiveRest(ctx context.Context, c *client.Client, job *archiveJob) (err error) {
	if job.done == 0 {
		if job.cards, err = allCards(ctx, c); err != nil {
			return err
		}
	}
	if err := os.MkdirAll(job.dir, 0o700); err != nil {
		return err
	}
	for _, card := range job.cards[job.done:] {
		err := job.save(ctx, c, card)
		if refusesOneCase(err) {
			a.Tell("%s: %v", card.Number, err)
			job.refusals = append(job.refusals, err)
		} else if err != nil {
			return err
		}
		job.done++
	}
	dir, refusals := job.dir, job.refusals
	saved := len(job.cards) - len(refusals)
	if saved == 0 && len(refusals) > 0 {
		return refusals[0]
	}
	a.Tell(a.T("Arsip di %s: %d. Arsip tidak terenkripsi. Kasus rahasia hanya ikut jika Anda punya izinnya.",
		"Archives in %s: %d. They are not encrypted. Confidential cases are included only if you have their grant."), dir, saved)
	if len(refusals) > 0 {
		return exit.New(fmt.Sprintf(a.T("kasus yang tidak diekspor: %d", "cases that were not exported: %d"), len(refusals)))
	}
	return nil
}

func refusesOneCase(err error) bool {
	if cli.NeedsStepUp(err) {
		return false
	}
	return client.IsStatus(err, http.StatusForbidden) || client.IsStatus(err, http.StatusNotFound) || client.IsStatus(err, http.StatusConflict)
}

// allCards reads the whole list before the slow downloads begin, because saving a case moves it to the first page.
func allCards(ctx context.Context, c *client.Client) (cards []client.Card, err error) {
	fetch := func(cursor string) (client.Page[client.Card], error) {
		return c.ListCases(ctx, client.ListCasesQuery{Cursor: cursor})
	}
	for card, err := range client.All(fetch) {
		if err != nil {
			return nil, err
		}
		cards = append(cards, card)
	}
	return cards, nil
}

// saveArchive streams to the disk, because a case's documents can be larger than the memory.
func saveArchive(ctx context.Context, c *client.Client, card client.Card, path string) error {
	content, err := c.ArchiveCase(ctx, card.ID, client.ArchiveCaseInput{Kind: "whole"})
	if err != nil {
		return err
	}
	defer func() { _ = content.Close() }() // only read
	partial, err := os.CreateTemp(filepath.Dir(path), "incomplete-")
	if err != nil {
		return err
	}
	_, err = io.Copy(partial, content)
	if err := errors.Join(err, partial.Sync(), partial.Close()); err != nil {
		return errors.Join(err, os.Remove(partial.Name()))
	}
	return files.Rename(partial.Name(), path)
}

package bench

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/search"
	"serasi/node/domain"
	"serasi/node/server/backup"
)

const newMegabytesADay = 20

// A contender is one way to back up the benchmark's folder.
type contender struct {
	name   string
	backUp func() error
}

// DailyBackups times the backups of some days, after a first one of the given megabytes of documents.
// If restic is the path of that program, it backs up the same files. recipient is that of a recovery key.
func (b Bench) DailyBackups(ctx context.Context, megabytes, days int, recipient, restic string) error {
	return b.inScratch(func(dir string) (err error) {
		cases, f, err := openCases(dir, search.New())
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, f.Close()) }()
		contenders := []contender{{"daily backup", func() error { return backup.AddDaily(ctx, f, recipient) }}}
		if restic != "" {
			if err := runRestic(ctx, restic, dir, "init"); err != nil {
				return err
			}
			// The files are encrypted, so compression would only cost restic time.
			args := []string{"backup", "--compression=off", filepath.Join(f.Config.Dir, "blobs"), filepath.Join(f.Config.Dir, "node.db")}
			contenders = append(contenders, contender{"the same with restic", func() error { return runRestic(ctx, restic, dir, args...) }})
		}
		people := inventPeople(megabytes + days*newMegabytesADay)
		unmeasured := Bench{Out: func(Figure) {}}
		if err := unmeasured.backUpDay(ctx, cases, people[:megabytes], contenders); err != nil {
			return err
		}
		for newcomers := range slices.Chunk(people[megabytes:], newMegabytesADay) {
			if err := b.backUpDay(ctx, cases, newcomers, contenders); err != nil {
				return err
			}
			slices.Reverse(contenders)
		}
		return nil
	})
}

// backUpDay opens a case with a document of 1 MB for each person, and then times each contender.
func (b Bench) backUpDay(ctx context.Context, cases *caseload.Cases, people []person, contenders []contender) error {
	by := newWorker()
	err := inParallel(len(people), func(i int) error {
		c, _, _, err := cases.Open(ctx, by, intakeOf(people[i]))
		if err != nil {
			return err
		}
		content := make([]byte, 1e6)
		_, _ = rand.Read(content)
		copy(content, "%PDF-1.4\n")
		_, err = cases.AddDocument(ctx, by, c.ID, domain.Document{Kind: "ktp", Title: "KTP"}, bytes.NewReader(content))
		return err
	})
	if err != nil {
		return err
	}
	for _, c := range contenders {
		began := time.Now()
		if err := c.backUp(); err != nil {
			return err
		}
		took := time.Since(began)
		b.Out(figure(c.name, 1, []time.Duration{took}, took))
	}
	return nil
}

func runRestic(ctx context.Context, program, dir string, args ...string) error {
	own := []string{"--repo", filepath.Join(dir, "restic"), "--cache-dir", filepath.Join(dir, "restic-cache")}
	restic := exec.CommandContext(ctx, program, append(own, args...)...)
	// The user's own RESTIC_ variables must not apply.
	restic.Env = []string{"PATH=" + os.Getenv("PATH"), "TMPDIR=" + dir, "RESTIC_PASSWORD=benchmark"}
	if output, err := restic.CombinedOutput(); err != nil {
		return fmt.Errorf("restic: %w: %.300s", err, output)
	}
	return nil
}

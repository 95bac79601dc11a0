package backup

import (
	"context"
	"errors"
	"io/fs"
	"sync"
	"syscall"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/platform/schedule"
	"serasi/node/platform/store"
)

// copyStopPatience is how long a shutdown waits for a disk or a share that does not answer.
const copyStopPatience = 10 * time.Second

// A copyJob keeps the second copy up to date. It runs apart from the backups, and health checks read only its
// memory, so a share that hangs stops neither.
type copyJob struct {
	copy *secondCopy
	bell chan struct{} // rings when the node's own folder has changed

	mu      sync.Mutex // guards what follows
	trouble health.CopyTrouble
	newest  time.Time // of the backups in the copy; until one is seen, when the node started
	unknown bool      // whether its disk is that of the data
	tested  time.Time // by the marker of the disk that is there
}

func newCopyJob(source repository) *copyJob {
	return &copyJob{copy: newSecondCopy(source), bell: make(chan struct{}, 1), newest: source.Clock()}
}

func (j *copyJob) run(ctx context.Context, clockConfirmed func() bool) {
	job := schedule.Job{Name: "backup-copy", Retry: backupRetry, Wake: j.bell}
	job.Run = func(ctx context.Context) error {
		var err error
		ended, confirmed := make(chan struct{}), clockConfirmed()
		go func() {
			defer close(ended)
			err = j.update(ctx, confirmed)
		}()
		select {
		case <-ended:
			return err
		case <-ctx.Done():
			loop.Pause(context.WithoutCancel(ctx), copyStopPatience, ended)
			return ctx.Err()
		}
	}
	j.copy.source.Jobs.Run(ctx, job)
}

// update returns no error for a disk that is not there: the job then looks again soon, and logs nothing.
func (j *copyJob) update(ctx context.Context, clockConfirmed bool) error {
	err := j.copy.update(ctx, clockConfirmed)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	trouble := troubleOf(err)
	var copies []File
	if !trouble.IsAbsence() {
		copies, _ = j.copy.list() // if it fails, so did the update
	}
	cfg := j.copy.source.Config
	unknown := !trouble.IsAbsence() && !cfg.IsRehearsal() && thisMachine.isUnknown(j.copy.dir, cfg.Dir)
	j.mu.Lock()
	defer j.mu.Unlock()
	j.unknown = unknown
	j.trouble, j.tested = trouble, j.copy.marker.Tested
	if trouble.IsAbsence() {
		j.tested = time.Time{}
	}
	if len(copies) > 0 {
		j.newest = copies[0].Made
	}
	if trouble.IsAbsence() {
		return nil
	}
	return err
}

func troubleOf(err error) health.CopyTrouble {
	switch {
	case err == nil:
		return ""
	case errors.Is(err, fs.ErrPermission), errors.Is(err, syscall.EROFS):
		return health.CopyReadOnly
	case errors.Is(err, errCopyMissing):
		return health.CopyMissing
	case errors.Is(err, errCopyUnprepared):
		return health.CopyUnprepared
	case errors.Is(err, errCopySameDisk):
		return health.CopySameDisk
	case errors.Is(err, errCopyForeign):
		return health.CopyForeign
	case errors.Is(err, syscall.EFBIG):
		return health.CopyTooLarge
	case store.Full(err):
		return health.CopyFull
	}
	return health.CopyFailed
}

func (j *copyJob) facts(now time.Time) *health.SecondCopy {
	j.mu.Lock()
	defer j.mu.Unlock()
	return &health.SecondCopy{
		Folder: j.copy.dir, Trouble: j.trouble, Age: domain.Since(now, j.newest), Verified: j.tested, DiskUnknown: j.unknown,
	}
}

package datadir

import (
	"context"
	"time"

	"serasi/node/domain/data/stored"
	"serasi/node/platform/schedule"
)

// JobsRow is the row of Settings that holds the scheduler's records.
var JobsRow = stored.Setting[map[string]schedule.Record]{ID: NotKeptRow + "jobs"}

// LocalTime is the node's clock in the balai's time zone.
func (f *Folder) LocalTime() time.Time { return f.Clock().In(f.Zone) }

func (f *Folder) newScheduler() *schedule.Scheduler {
	var records map[string]schedule.Record
	_ = f.Setting(JobsRow, &records) // without them, jobs only run early
	return schedule.New(schedule.Config{
		Now:     f.LocalTime,
		Log:     f.Log,
		Created: f.ID.Created,
		Records: records,
		Save: func(ctx context.Context, all map[string]schedule.Record) error {
			return f.SaveSetting(ctx, JobsRow, all)
		},
		ReadyPoll: f.Config.Tuning.RetryAtMost,
	})
}

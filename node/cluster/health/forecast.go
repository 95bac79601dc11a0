package health

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

const (
	forecastDays   = 180 // buying a disk takes an office months
	spaceSamples   = 60  // one for each day on which the node ran
	samplesPerRate = 7
	ownDisk        = "disk" // beside the codes of the backup peers
)

// A spaceSample is the free space on one day.
type spaceSample struct {
	Day    dayNumber `json:"day"`
	FreeMB uint32    `json:"freeMB"`
}

// sampleSpace notes the free space of the disk and of each backup peer's quota, once a day.
func (e *Evidence) sampleSpace(f Facts) {
	today := dayNumberOf(f.Now)
	note := func(name string, free uint64) {
		all := e.Space[name]
		if n := len(all); n > 0 && all[n-1].Day >= today && (f.Clock == nil || !f.Clock.Known || all[n-1].Day == today) {
			return
		}
		all = slices.DeleteFunc(all, func(s spaceSample) bool { return s.Day >= today })
		if e.Space == nil {
			e.Space = map[string][]spaceSample{}
		}
		e.Space[name] = append(all[max(0, len(all)-spaceSamples+1):], spaceSample{today, uint32(min(free/1e6, 1<<31))})
	}
	if disk(f) {
		note(ownDisk, f.Disk.Free)
	}
	if !kept(f) {
		return
	}
	for _, peer := range f.Backup.Keeping.BackupPeers {
		if free, stated := f.Backup.Keeping.QuotaLeft[peer.Balai]; stated {
			note(string(peer.Balai), free)
		}
	}
}

// dailyGrowth is the median of the weekly rates, in bytes a day, so one import or a larger disk does not decide it.
// It is 0 for the first two weeks.
func (e *Evidence) dailyGrowth(name string) float64 {
	var rates []float64
	all := e.Space[name]
	for i := samplesPerRate; i < len(all); i++ {
		from, to := all[i-samplesPerRate], all[i]
		rates = append(rates, (float64(from.FreeMB)-float64(to.FreeMB))*1e6/float64(max(1, to.Day-from.Day)))
	}
	if len(rates) < samplesPerRate {
		return 0
	}
	slices.Sort(rates)
	return max(0, rates[(len(rates)-1)/2])
}

// forecast returns a finding if the free space ends within forecastDays.
func (e *Evidence) forecast(name string, free uint64, now time.Time, title func(day string) string) []observation {
	rate := e.dailyGrowth(name)
	if rate == 0 || float64(free) > forecastDays*rate {
		return nil
	}
	full := dayNumberOf(now) + dayNumber(float64(free)/rate)
	return observationIf(true, title(string(full.day())), fmt.Sprintf("%s free; %s fewer each day", size(free), size(uint64(rate))))
}

var diskForecast = check{
	code:     "disk.forecast",
	severity: Mild,
	known:    disk,
	impact:   "From then on nobody can save anything on this node.",
	step:     "Find what grows, or give the node a larger disk.",
	find: func(f Facts, h *History) []observation {
		return h.Evidence.forecast(ownDisk, f.Disk.Free-min(f.Disk.Reserve, f.Disk.Free), f.Now, func(day string) string {
			return fmt.Sprintf("The disk will be full around %s", day)
		})
	},
}

var quotaForecast = check{
	code:     "keeper.forecast",
	severity: Mild,
	known:    kept,
	impact:   "From then on that backup peer gets no new work.",
	step:     "Ask the head of that balai for more space, or choose another backup peer.",
	page:     "/titipan",
	find: func(f Facts, h *History) (found []observation) {
		left := f.Backup.Keeping.QuotaLeft
		for _, peer := range slices.Sorted(maps.Keys(left)) {
			found = append(found, h.Evidence.forecast(string(peer), left[peer], f.Now, func(day string) string {
				return fmt.Sprintf("The backup quota at %s will be full around %s", peer, day)
			})...)
		}
		return found
	},
}

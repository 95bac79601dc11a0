package health

import "fmt"

func released(f Facts) bool { return f.Release != nil }

var releaseChecks = []check{
	{
		code:     "release.withdrawn",
		severity: Mild,
		known:    released,
		impact:   "A federation officer has found a fault in this version of the program.",
		step:     "Ask a federation officer what to watch for, and upgrade as soon as a later release is signed.",
		command:  "release list",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Release.Withdrawn, "This node runs a release that was withdrawn",
				fmt.Sprintf("a federation officer has withdrawn version %s", f.Version))
		},
	},
}

var releaseWaits = check{
	code:     "release.waiting",
	severity: Mild,
	known:    released,
	impact:   "Until somebody installs it, this balai lacks its fixes.",
	step:     "Install it on the node's machine, at a quiet hour.",
	command:  "upgrade",
	find: func(f Facts, _ *History) []observation {
		r := f.Release
		hasOwnReminder := r.Failures > 0 || r.Night.Installs()
		if !r.Waits || hasOwnReminder {
			return nil
		}
		return []observation{{
			title:    "A new version of the program has arrived",
			evidence: fmt.Sprintf("the federation officers have signed version %s", r.Fetched),
			step:     stepsWithoutNight[r.Night],
		}}
	},
}

var releaseFailed = check{
	code:     "release.failed",
	severity: Mild,
	known:    released,
	impact:   "Until it is fixed, this balai stays on its present version.",
	step:     "Ask a federation officer before you try it. They can withdraw the release.",
	command:  "release list",
	find: func(f Facts, _ *History) []observation {
		r := f.Release
		title := "The new version of the program failed at another balai"
		if r.Failed == r.Fetched {
			title = "The upgrade of this node failed"
		}
		return observationIf(r.Waits && r.Failures > 0, title, fmt.Sprintf("version %s did not come up at %d balai", r.Fetched, r.Failures))
	},
}

var releaseLapsed = check{
	code:     "release.lapsed",
	severity: Mild,
	known:    released,
	impact:   "Until somebody installs it, this balai lacks its fixes.",
	step:     "Ask the federation officers to sign this version again, unless it was withdrawn while this node was away.",
	command:  "release list",
	find: func(f Facts, _ *History) []observation {
		return observationIf(f.Release.Lapsed != "", "A new version of the program needs new signatures",
			fmt.Sprintf("the signatures on version %s have expired", f.Release.Lapsed))
	},
}

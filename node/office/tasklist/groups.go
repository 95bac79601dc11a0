package tasklist

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/referral"
)

// groupPages has the kinds of task that a collective referral gives only once, with the end of their address.
var groupPages = map[string]string{
	ToAnswer: "/jawab", ToArrange: "/berangkat", JourneyOut: "/berangkat",
	JourneyIn: "/tiba", Travels: "/tiba", ToHandOver: "/tiba",
	BedAhead: "", ToTelephone: "", ArrivalLate: "", HandoverLate: "",
}

// foldGroups makes one task of the like tasks of a collective referral. The list has passed the access
// check, so a count includes nobody whom by may not know of.
func (x *Index) foldGroups(tx domain.Tx, by domain.Actor, list []candidate) ([]candidate, error) {
	type key struct {
		group, kind string
		balai       domain.BalaiCode
	}
	groups := map[key][]candidate{}
	list = foldArrivals(foldRounds(list))
	out := list[:0]
	for _, f := range list {
		group, err := groupOf(tx, f)
		if err != nil {
			return nil, err
		}
		if k := (key{group, f.Kind, f.Balai}); group != "" {
			groups[k] = append(groups[k], f)
		} else {
			out = append(out, f)
		}
	}
	var folded []candidate
	for k, tasks := range groups {
		folded = append(folded, groupTask("/rujukan/kelompok/"+k.group+groupPages[k.kind], tasks))
	}
	folded, err := x.withoutDone(tx, by, folded) // the group's task is acknowledged under its own key
	return append(out, folded...), err
}

// groupOf returns the collective referral whose page does the task, or "".
func groupOf(tx domain.Tx, f candidate) (string, error) {
	if _, folds := groupPages[f.Kind]; !folds || f.Handoff == "" || f.Secret {
		return "", nil
	}
	h, err := referral.StoredHandoffsTable.Row(tx, domain.NodeOwner, f.Handoff)
	if h.Stage == "cancelling" {
		return "", err
	}
	return h.Group, err
}

// groupTask has the urgency and deadline of the most pressing task, and the dangers of all.
func groupTask(page string, tasks []candidate) candidate {
	if len(tasks) == 1 {
		return tasks[0]
	}
	sortByPlace(tasks)
	task := candidate{Task: tasks[0].Task, isGroup: true}
	task.Name, task.Number, task.Case = "", "", ""
	task.Count = len(tasks)
	task.Path, task.Form = page, page
	for _, f := range tasks[1:] {
		task.Dangers = danger.Sorted(slices.Concat(task.Dangers, f.Dangers))
		task.AtRisk = task.AtRisk || f.AtRisk
	}
	return task
}

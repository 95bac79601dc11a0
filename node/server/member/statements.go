package member

import (
	"bytes"
	"slices"

	"serasi/federation"
	"serasi/node/cluster/broadcast"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
)

// healthTopic is the topic under which members state how they are.
const healthTopic = "health"

// topics are those under which every node keeps a signed statement of each member. A name here
// is all that a new kind of statement needs: gossip spreads it, and it outlives a restart.
var topics = []string{
	federation.WayTopic, healthTopic, broadcast.Releases, broadcast.Circulars, keepingTopic, broadcast.Months, tracingTopic, officerNamesTopic,
	broadcast.Answers,
}

// statementsRow is the row of Settings with the statements of one topic.
var statementsRow = stored.Setting[[]federation.Statement]{ID: "statements "}

// keptStatements reads the statements from before a restart. Those that cannot be read come
// again from the other members.
func keptStatements(f *datadir.Folder) map[string][]federation.Statement {
	all := map[string][]federation.Statement{}
	for _, topic := range topics {
		var kept []federation.Statement
		if err := f.Setting(statementsRow.Of(topic), &kept); err != nil {
			f.Log.Warn("the statements of the members cannot be read", "topic", topic, "err", err)
		}
		all[topic] = kept
	}
	return all
}

// keepStatements states how this node is reached, and stores the statements of all when one
// says something new. A failed write is repeated; the store's own figures report it.
func (rt *FederationRuntime) keepStatements(gossip *federation.Gossip, kept map[string][]federation.Statement) {
	same := func(a, b federation.Statement) bool { return a.Owner == b.Owner && bytes.Equal(a.Body, b.Body) }
	rt.workers.Go(func() {
		for loop.Pause(rt.done, rt.paceWhileUnsettled(rt.retryInterval()/5), nil) {
			rt.stateWay(gossip)
		}
	})
	for range rt.folder.News.Every(rt.done, 2*rt.retryInterval(), nil) {
		rt.stateOfficerNames(gossip)
		for _, topic := range topics {
			now := gossip.Statements(topic)
			if !slices.EqualFunc(now, kept[topic], same) && rt.folder.SaveSetting(rt.done, statementsRow.Of(topic), now) == nil {
				kept[topic] = now
			}
		}
	}
}

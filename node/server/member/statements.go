package member

import (
	"bytes"
	"slices"

	"serasi/federation"
	"serasi/node/cluster/broadcast"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
)

// healthTopic is the topic under which members state how they are.
const healthTopic = "health"

// topics are those under which every node keeps a signed statement of each member. A name here
// is all that a new kind of statement needs: gossip spreads it, and it outlives a restart.
var topics = []string{
	federation.WayTopic, healthTopic, broadcast.Releases, broadcast.Circulars, keepingTopic, broadcast.Months, tracingTopic, officerNamesTopic,
}

// statementsRow is the row of Settings with the statements of one topic.
func statementsRow(topic string) string { return "statements " + topic }

// keptStatements reads the statements from before a restart. Those that cannot be read come
// again from the other members.
func keptStatements(f *datadir.Folder) map[string][]federation.Entry {
	all := map[string][]federation.Entry{}
	for _, topic := range topics {
		var kept []federation.Entry
		if err := f.Setting(statementsRow(topic), &kept); err != nil {
			f.Log.Warn("the statements of the members cannot be read", "topic", topic, "err", err)
		}
		all[topic] = kept
	}
	return all
}

// keepStatements states how this node is reached, and stores the statements of all when one
// says something new. A failed write is repeated; the store's own figures report it.
func (c *Connection) keepStatements(gossip *federation.Gossip, kept map[string][]federation.Entry) {
	same := func(a, b federation.Entry) bool { return a.Owner == b.Owner && bytes.Equal(a.Body, b.Body) }
	c.workers.Go(func() {
		for loop.Pause(c.done, c.paceWhileUnsettled(c.retryInterval()/5), nil) {
			c.stateWay(gossip)
		}
	})
	for range c.folder.News.Every(c.done, 2*c.retryInterval(), nil) {
		c.stateOfficerNames(gossip)
		for _, topic := range topics {
			now := gossip.Statements(topic)
			if !slices.EqualFunc(now, kept[topic], same) && c.folder.SaveSetting(c.done, statementsRow(topic), now) == nil {
				kept[topic] = now
			}
		}
	}
}

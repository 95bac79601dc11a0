// Package answers lets the ministry and heads ask all balai for a count of people, and adds up the answers.
//
// Officers sign a question as a circular (ask.go). A balai answers only once its head has agreed (decide.go), and only
// in bands of five (count.go). Its answers are one statement, which gossip signs and passes from member to member
// (statement.go, run.go). Every node adds them up (result.go).
package answers

import (
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/domain"
	"serasi/node/office/caselist"
	"serasi/node/office/circular"
	"serasi/node/office/report/national"
	"serasi/node/platform/feature"
)

// Members is the federation as this feature needs it.
type Members interface {
	// Announce signs a statement for all members, in place of this node's last one.
	Announce(topic string, notice []byte) error
	Announcements(topic string) broadcast.View
	// Codes are the members that hold cases.
	Codes() []domain.BalaiCode
	// KnowsNoQuestions is false as long as a member's release is not known.
	KnowsNoQuestions(domain.BalaiCode) bool
}

// Config is what a Service needs. All but Every is required.
type Config struct {
	feature.Base
	Members   Members
	Circulars *circular.Service
	Lists     *caselist.Service
	National  *national.Service
	Every     time.Duration // between two looks at what is due; 0: 15 s
}

// A Service holds the use cases. It may be used concurrently.
type Service struct {
	cfg  Config
	bell chan struct{}
}

// New returns the use cases. Nothing leaves before Run.
func New(cfg Config) *Service {
	if cfg.Every <= 0 {
		cfg.Every = 15 * time.Second
	}
	return &Service{cfg: cfg, bell: make(chan struct{}, 1)}
}

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Run: s.Run, Tasks: Tasks()}
}

func (*Service) eventHandlers() feature.EventHandlers {
	return feature.IgnoreAll("an answer holds bands of five people as they were on its day, and names nobody")
}

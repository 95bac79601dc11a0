package web

import (
	"context"
	"sync"
)

// TrainingSessions keeps the values of sessions in memory. They name invented people, so the real
// session must not keep them.
type TrainingSessions struct {
	Sessions

	values sync.Map // by cookie and key
}

// Put implements Sessions.
func (s *TrainingSessions) Put(_ context.Context, cookie, key, value string) error {
	s.values.Store([2]string{cookie, key}, value)
	return nil
}

// Get implements Sessions.
func (s *TrainingSessions) Get(_ context.Context, cookie, key string) (string, error) {
	kept, _ := s.values.Load([2]string{cookie, key})
	value, _ := kept.(string)
	return value, nil
}

// Pop implements Sessions.
func (s *TrainingSessions) Pop(_ context.Context, cookie, key string) (string, error) {
	kept, _ := s.values.LoadAndDelete([2]string{cookie, key})
	value, _ := kept.(string)
	return value, nil
}

package features_test

import (
	"testing"

	"serasi/node/tests/nodetest/wait"
)

func TestMain(m *testing.M) { wait.Main(m) }

type object = map[string]any

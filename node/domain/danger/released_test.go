package danger_test

import (
	"testing"

	"serasi/node/domain/danger"
)

// A node drops the line that repeats a flag only if it would write the same line itself.
func TestTheLineForOlderNodesKeepsItsWording(t *testing.T) {
	const released = "BAHAYA: keselamatannya terancam. Jangan beri tahu siapa pun di mana ia berada."
	if got := danger.Warning([]danger.Kind{danger.Threat}); got != released {
		t.Errorf("got %q, want %q", got, released)
	}
}

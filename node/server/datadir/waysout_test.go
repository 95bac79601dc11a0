package datadir_test

import (
	"fmt"
	"testing"

	"serasi/node/server/datadir"
)

func TestOnlySingleAddressesAreAllowedForWebhooks(t *testing.T) {
	for text, want := range map[string]string{
		"": "[] true",
		"10.0.0.5:8443, [::ffff:10.0.0.6]:80 [fd00::5]:443": "[10.0.0.5:8443 10.0.0.6:80 [fd00::5]:443] true",
		"10.0.0.5": "[] false", "10.0.0.0/24": "[] false", "simrs.example:443": "[] false", "10.0.0.5:0": "[] false", "0.0.0.0:443": "[] false",
	} {
		if got := fmt.Sprint(datadir.Config{WebhookAllow: text}.AllowedWebhooks()); got != want {
			t.Errorf("%q: %s, want %s", text, got, want)
		}
	}
}

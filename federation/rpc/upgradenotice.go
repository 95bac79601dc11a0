package rpc

import (
	"slices"
	"strconv"
	"strings"

	"serasi/federation/link"
)

// An inviter cannot refuse releases up to 0.6 in words: their request does not name their release, and they never
// show the reason of a refusal. They do show the addresses of an invitation at which nobody answered.
//
// So an invitation that they must not use has upgradeNotice as its first address, and an inverted pin. They reject
// the inviter's key, show the notice, and leave the invitation unused.

// upgradeNotice is followed by the ledger version, in the place of a port. The slashes keep resolvers from looking it up.
const upgradeNotice = "PERBARUI-SERASI-DAHULU/UPGRADE-SERASI-FIRST/ledger:"

// withUpgradeNotice returns i as it is encoded.
func (i Invitation) withUpgradeNotice() Invitation {
	if i.Ledger == 0 {
		return i
	}
	i.Endpoints = slices.Concat([]string{upgradeNotice + strconv.Itoa(int(i.Ledger))}, i.Endpoints)
	i.Pin = inverted(i.Pin)
	return i
}

// withoutUpgradeNotice undoes withUpgradeNotice.
func (i Invitation) withoutUpgradeNotice() Invitation {
	if len(i.Endpoints) == 0 {
		return i
	}
	digits, hasNotice := strings.CutPrefix(i.Endpoints[0], upgradeNotice)
	version, err := strconv.ParseUint(digits, 10, 16)
	isNumber := err == nil && digits[0] != '0' // one invitation has one text
	if !hasNotice || !isNumber {
		return i
	}
	i.Ledger = uint16(version)
	i.Endpoints = i.Endpoints[1:]
	i.Pin = inverted(i.Pin)
	return i
}

func inverted(pin link.Key) link.Key {
	for at := range pin {
		pin[at] = ^pin[at]
	}
	return pin
}

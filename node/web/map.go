package web

import (
	"fmt"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/directory"
	"serasi/node/health"
)

// The map of the network: where each balai stands, how it is, and how long the
// way there and back takes. The table beside it says the same in words.

// mapWide and mapHigh are the size of the outline.
const mapWide, mapHigh = 960, 370

// pin is a balai on the map.
type pin struct {
	health.Contact
	here    bool
	x, y    int
	label   string // what stands beside it; empty if there is no room
	trip    string // behind the label, and told anew with the other figures
	lx, ly  int    // middle of the label, on its base line
	far     bool   // the label needs a line to its pin
	summary string
}

// pins returns the balai whose place is known, and the codes of the others.
func (v *visit) pins(c health.Checkup) (all []pin, lost []string) {
	regions := v.regions()
	self := health.Contact{Balai: c.Balai, Lamp: health.Healthy}
	for i, b := range append([]health.Contact{self}, c.Balais...) {
		at, known := townOf(regions[b.Balai])
		if !known {
			lost = append(lost, string(b.Balai))
			continue
		}
		p := pin{
			Contact: b,
			here:    i == 0,
			label:   string(b.Balai),
			x:       int((at[0] - mapWest) * mapScale),
			y:       int((mapNorth - at[1]) * mapScale),
		}
		if p.summary = v.t("console.here", "balai", string(b.Balai)); !p.here {
			p.summary = fmt.Sprintf("%s: %s, %s", b.Balai, v.inWords(string(b.Lamp)), trip(v, b))
		}
		if timed(b) {
			p.trip = trip(v, b)
		}
		all = append(all, p)
	}
	placeLabels(all)
	return all, lost
}

// regions says in which region each balai stands: by the list of the ministry,
// or as the balai itself tells.
func (v *visit) regions() map[casework.BalaiCode]string {
	regions := map[casework.BalaiCode]string{}
	for _, s := range directory.Sentras() {
		regions[s.Code] = s.Region
	}
	all, err := v.cfg.Directory.All(v.ctx, v.by)
	if err != nil { // the map may then lack pins, but the table is complete
		v.cfg.Log.Warn("the map has no directory", "request", v.id, "err", err)
	}
	for _, c := range all {
		if c.Profile.Region != "" {
			regions[c.Profile.Code] = c.Profile.Region
		}
	}
	return regions
}

// Half the size of what a letter and a pin take on the map.
const letterWide, lineHigh, pinWide = 5, 9, 8

// placeLabels finds room for the labels: beside the pin, or in a line above or below
// it. Where many balai stand close, the last ones have none: the table has all.
func placeLabels(all []pin) {
	type box struct{ x, y, w, h int } // middle and half sizes
	taken := make([]box, 0, 2*len(all))
	for _, p := range all {
		taken = append(taken, box{p.x, p.y, pinWide, pinWide})
	}
	for i := range all {
		p := &all[i]
		wide := letterWide * len(p.label+" "+p.trip)
		free := func(b box) bool {
			return b.x-b.w >= 0 && b.x+b.w <= mapWide && b.y-b.h >= 0 && b.y+b.h <= mapHigh && !slices.ContainsFunc(taken, func(o box) bool {
				return max(b.x-o.x, o.x-b.x) < b.w+o.w && max(b.y-o.y, o.y-b.y) < b.h+o.h
			})
		}
		tries := []box{{p.x, p.y + 19, wide, lineHigh}, {p.x, p.y - 19, wide, lineHigh}, {p.x + wide + 12, p.y, wide, lineHigh}, {p.x - wide - 12, p.y, wide, lineHigh}}
		for far := 38; far <= 95; far += 19 {
			tries = append(tries, box{p.x, p.y + far, wide, lineHigh}, box{p.x, p.y - far, wide, lineHigh})
		}
		at := slices.IndexFunc(tries, free)
		if at < 0 {
			p.label = ""
			continue
		}
		p.lx, p.ly, p.far = tries[at].x, tries[at].y+6, at > 3
		taken = append(taken, tries[at])
	}
}

// townOf is where a region is, in degrees east and north: its own town, or the
// capital of its province.
func townOf(region string) (at [2]float64, known bool) {
	region = region[:min(len(region), 5)]
	if at, known = towns[region]; !known {
		province, _, _ := strings.Cut(region, ".")
		at, known = towns[province]
	}
	return at, known
}

// towns are the capitals of the provinces, and the towns in which units of the
// ministry stand, to a tenth of a degree: enough for a picture.
var towns = map[string][2]float64{
	"11": {95.3, 5.5}, "12": {98.7, 3.6}, "13": {100.4, -0.9}, "14": {101.4, 0.5}, "15": {103.6, -1.6}, "16": {104.8, -3.0}, "17": {102.3, -3.8},
	"18": {105.3, -5.4}, "19": {106.1, -2.1}, "21": {104.5, 0.9}, "31": {106.8, -6.2}, "32": {107.6, -6.9}, "33": {110.4, -7.0}, "34": {110.4, -7.8},
	"35": {112.8, -7.3}, "36": {106.2, -6.1}, "51": {115.2, -8.7}, "52": {116.1, -8.6}, "53": {123.6, -10.2}, "61": {109.3, 0.0}, "62": {113.9, -2.2},
	"63": {114.8, -3.4}, "64": {117.1, -0.5}, "65": {117.4, 2.8}, "71": {124.8, 1.5}, "72": {119.9, -0.9}, "73": {119.4, -5.1}, "74": {122.5, -4.0},
	"75": {123.1, 0.5}, "76": {118.9, -2.7}, "81": {128.2, -3.7}, "82": {127.4, 0.8}, "91": {140.7, -2.5}, "92": {134.1, -0.9}, "93": {140.4, -8.5},
	"94": {135.5, -3.4}, "95": {138.9, -4.1}, "96": {131.3, -0.9},
	"32.01": {106.9, -6.5}, "32.75": {107.0, -6.2}, "33.02": {109.2, -7.4}, "33.08": {110.2, -7.5}, "33.18": {111.0, -6.8}, "33.23": {110.2, -7.3},
	"33.72": {110.8, -7.6}, "51.02": {115.1, -8.5}, "73.05": {119.4, -5.4}, "73.06": {119.5, -5.3},
}

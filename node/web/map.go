package web

import (
	"image"

	"serasi/node/directory"
)

// pointOf is where a region lies on mapOutline.
func pointOf(region string) (image.Point, bool) {
	at, known := directory.TownOf(region)
	return image.Pt(int((at[0]-mapWest)*mapScale), int((mapNorth-at[1])*mapScale)), known
}

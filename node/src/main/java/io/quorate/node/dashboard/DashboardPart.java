package io.quorate.node.dashboard;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an application adds to the dashboard. Immutable.
 *
 * <p>Its markup is the resource {@code /dashboard/NAME/slots.html}. In that file, a comment such as
 * {@code <!-- slot: pages -->} begins the markup for one slot of the page. Each slot is optional:
 *
 * <ul>
 *   <li>{@code head}: {@code link} and {@code script} elements. The content security policy allows nothing inline.
 *   <li>{@code links}: {@code a} elements for the navigation, of pages that every operator needs.
 *   <li>{@code applications}: hidden {@code a} elements for the menu <i>Applications</i>. Where the application is in use, its
 *       script shows them with {@code offer} of {@code ../pages.js}.
 *   <li>{@code pages}: hidden {@code main} elements, to which {@code addPages} of {@code ../pages.js} gives addresses.
 * </ul>
 *
 * <p>Scripts are JavaScript modules. They poll the node with {@code every} and {@code connection} of
 * {@code ../main.js}. All files are served without authentication, so they must hold no secret.
 *
 * @param name the application's directory: its files are served below {@code /dashboard/NAME/}
 * @param files the absolute name of the resource for each file, whose name ends in .js, .css or .svg
 */
public record DashboardPart(String name, SortedMap<String, String> files) {
    /** Copies the map. */
    public DashboardPart {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /** Returns a part whose files are resources in {@code /dashboard/NAME/}. */
    public static DashboardPart of(String name, String... files) {
        DashboardPart part = new DashboardPart(name, new TreeMap<>());
        for (String file : files) {
            part = part.with(file, part.path(file));
        }
        return part;
    }

    /** Returns this part with one more file, whose resource may be anywhere, such as in a library's jar. */
    public DashboardPart with(String file, String resource) {
        SortedMap<String, String> more = new TreeMap<>(files);
        more.put(file, resource);
        return new DashboardPart(name, more);
    }

    String path(String file) {
        return "/dashboard/" + name + "/" + file;
    }
}
